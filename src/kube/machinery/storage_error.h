/* The cause of a status of 500 or 504 that comes from the storage layer.  A real API server passes on
 * only the error's text. */
#ifndef MACHINERY_STORAGE_ERROR_H
#define MACHINERY_STORAGE_ERROR_H

enum kube_storage_error {
	KUBE_STORAGE_OK,
	KUBE_STORAGE_NO_SPACE,
	KUBE_STORAGE_NO_LEASE,
	KUBE_STORAGE_FUTURE_VERSION,
	/* The value cannot be decrypted: */
	KUBE_STORAGE_NO_ENCRYPTION, /* none is configured for its resource */
	KUBE_STORAGE_NO_PROVIDER,
	KUBE_STORAGE_NO_KEY,
	KUBE_STORAGE_WRONG_SECRET,
	KUBE_STORAGE_ERRORS
};

#endif
