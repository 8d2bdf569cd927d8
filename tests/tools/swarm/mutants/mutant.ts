import type { Module } from '../../../../src/engine/contract/module.ts';

/** A protocol with one rule deliberately broken, to show that the invariant checks catch the bug. */
export interface Mutant {
  id: string;
  label: string;
  /** Where the paper states the broken rule. */
  source: string;
  /** The id of the protocol that the mutant replaces. */
  of: string;
  protocol: Module;
  /** The swarm finds a violation within this many seeds. */
  seedsWithin: number;
}

/** Returns a function that defines a mutant of one protocol by overriding some of its rules. */
export function mutantFactory<Rules>(
  idPrefix: string,
  protocolId: string,
  createProtocol: (overrides: Partial<Rules>) => unknown,
) {
  return (
    id: string,
    label: string,
    source: string,
    seedsWithin: number,
    overrides: Partial<Rules>,
  ): Mutant => ({
    id: `${idPrefix}-${id}`,
    label,
    source,
    of: protocolId,
    seedsWithin,
    protocol: createProtocol(overrides) as Module,
  });
}
