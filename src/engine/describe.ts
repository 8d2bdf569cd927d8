/**
 * Describes the catalog's modules as plain data, which the worker sends to the page for its menus and
 * controls.
 */
import { catalog, sections } from './catalog.ts';
import { describeAction } from './contract/action.ts';
import type { FamilyDescription, PartDescription } from './contract/description.ts';
import type { Entry } from './contract/entry.ts';
import type { Fault } from './contract/fault.ts';
import { describeMetric } from './contract/metric.ts';
import type { Module } from './contract/module.ts';
import type { Param } from './contract/params.ts';
import { PROGRAM_ID, type ProgramFamily, type ProgramModule } from './contract/program.ts';
import type { Topology } from './contract/topology.ts';
import { findProgramProblem, resolveModule } from './programs.ts';

/** Describes every module in the catalog, by family. */
export const describe = (): FamilyDescription[] =>
  sections.map((section) => ({
    ...section,
    parts: [...catalog[section.family].values()].map(describeModule),
  }));

export function describeModule(entry: Entry): PartDescription {
  const { id, label, summary, words = '', params, profile, demo, listing } = entry;
  // Topologies and networks are entries without these fields, and only faults have a timing.
  const module = entry as Partial<Module>;
  const { timing } = entry as Partial<Fault>;
  const { layout } = entry as Partial<Topology>;
  const metrics = (module.metrics ?? []).map((metric) => describeMetric(metric));
  const actions = module.actions?.map(describeAction);
  const messages = module.messages?.map((kind) => kind.label);
  const plain = Object.entries(params).map(([key, param]) => [key, plainParam(param)]);
  return {
    id,
    label,
    summary,
    words,
    params: Object.fromEntries(plain),
    metrics,
    hooks: Object.entries(entry).flatMap(([name, member]) => (typeof member === 'function' ? name : [])),
    ...(profile && { profile }),
    ...(demo && { demo }),
    ...(listing && { listing }),
    ...(messages && { messages }),
    ...(actions && { actions }),
    ...(timing && { timing }),
    ...(layout && { layout }),
  };
}

/** Describes a program without its source, which has an editor and no control. Throws a RangeError if it is invalid. */
export function describeProgram(family: ProgramFamily, source: string): PartDescription {
  const problem = findProgramProblem(family, source, `${family}.source`);
  if (problem !== null) throw new RangeError(problem);
  const module = resolveModule(family, { id: PROGRAM_ID, source }) as ProgramModule;
  const description = describeModule(module);
  const { source: _source, ...params } = description.params;
  return { ...description, params, sliders: module.sliders };
}

/** Removes a parameter's function, which cannot be sent between threads. */
function plainParam(param: Param): Param {
  if (param.kind !== 'text') return param;
  const { check: _, ...rest } = param;
  return rest;
}
