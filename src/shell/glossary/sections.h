/* The sections of the glossary, one per file. */
#ifndef EXPLAIN_GLOSSARY_SECTIONS_H
#define EXPLAIN_GLOSSARY_SECTIONS_H

#include "shell/glossary/glossary.h"

extern const struct glossary_section glossary_raft;
extern const struct glossary_section glossary_store;
extern const struct glossary_section glossary_clients;
extern const struct glossary_section glossary_operations;
extern const struct glossary_section glossary_kubernetes;
extern const struct glossary_section glossary_simulator;
extern const struct glossary_section glossary_invariants;

#endif
