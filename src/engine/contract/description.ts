import type { ActionInfo } from './action.ts';
import type { Demo } from './demo.ts';
import type { Fault } from './fault.ts';
import type { MetricInfo } from './frame.ts';
import type { Listing } from './listing.ts';
import type { Param } from './params.ts';
import type { FindModule, Profile } from './profile.ts';
import { PROGRAM_ID, sourceOf } from './program.ts';
import type { Choice, SeveralFamily, SingleFamily } from './scenario.ts';
import type { Topology } from './topology.ts';

/** A module's description as plain data, for the page and the generated docs. */
export interface PartDescription {
  id: string;
  label: string;
  summary: string;
  /** Comma-separated search synonyms and abbreviations. */
  words: string;
  /** Without the `check` functions of text parameters, which cannot be sent between threads. */
  params: Readonly<Record<string, Param>>;
  profile?: Profile;
  /** The names of the hooks that it implements. */
  hooks?: readonly string[];
  demo?: Demo;
  listing?: Listing;
  metrics: readonly MetricInfo[];
  /** The names of its message types. */
  messages?: readonly string[];
  actions?: readonly ActionInfo[];
  timing?: Fault['timing'];
  layout?: Topology['layout'];
  /** For a program: the keys of the parameters that it declares itself. */
  sliders?: readonly string[];
}

export interface FamilyDescription {
  family: SingleFamily | SeveralFamily;
  label: string;
  help: string;
  parts: readonly PartDescription[];
  /** Set while `parts` has only the modules that the page's first example runs. */
  isPartial?: boolean;
  /** The programs that the page has run, by source. */
  programs?: ReadonlyMap<string, PartDescription>;
}

export const findDescription = (section: FamilyDescription, choice: Choice): PartDescription | undefined =>
  choice.id === PROGRAM_ID
    ? section.programs?.get(sourceOf(choice))
    : section.parts.find(({ id }) => id === choice.id);

/** Looks up modules in the description of the catalog. */
export const finderOf =
  (catalog: readonly FamilyDescription[]): FindModule =>
  (family, id) =>
    catalog.find((section) => section.family === family)?.parts.find((part) => part.id === id);
