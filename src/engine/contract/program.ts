/** A user's program takes the place of a protocol, learner or architecture: `{ "id": "custom", "source": "…" }`. */
import type { Note, Verdict } from './frame.ts';
import type { Host } from './host.ts';
import type { Module } from './module.ts';
import { text } from './params.ts';
import type { Choice, Scenario } from './scenario.ts';

export const PROGRAM_ID = 'custom';

export const programFamilies = ['protocol', 'learner', 'architecture'] as const;
export type ProgramFamily = (typeof programFamilies)[number];

export const sourceParam = text({
  label: 'Program',
  help: 'The JavaScript or TypeScript that every agent runs.',
  default: 'agent({});',
  maxLength: 50_000,
});

/** The name of the violation with which a program that throws or exceeds a limit stops its run. */
export const PROGRAM_ERROR = 'Program error';

/** The problems that a protocol program can solve. Each has its own metrics and checks. */
export const protocolGoals = ['broadcast', 'average', 'election', 'consensus', 'replication'] as const;
export type ProtocolGoal = (typeof protocolGoals)[number];

export interface LogLine {
  time: number;
  agent: number;
  text: string;
}

export interface ProgramModule<S = unknown> extends Module<Module['params'], S> {
  /** The problems for which the program has handlers or reports results. */
  goals: readonly ProtocolGoal[];
  /** For a protocol: how it serves requests, with `me.commit`, `me.reply` or both. */
  reports?: readonly ('commit' | 'reply')[];
  /** The keys of the parameters that the program declares itself. */
  sliders: readonly string[];
  /** The latest lines that the agents have logged, oldest first. */
  readLog(state: S): readonly LogLine[];
  /** One sentence on what is still missing for a goal, or null if it is met now. */
  describeUnmetGoal(state: S, host: Host, goal: ProtocolGoal): string | null;
}

/** Throws a RangeError, which names the line where there is one, if the source is invalid. */
export type ProgramCompiler = (family: ProgramFamily, source: string) => ProgramModule;

export interface Program {
  family: ProgramFamily;
  source: string;
}

export const isProgramFamily = (family: string): family is ProgramFamily =>
  programFamilies.some((one) => one === family);

export const sourceOf = (choice: Readonly<Partial<Choice>>): string =>
  typeof choice.source === 'string' ? choice.source : sourceParam.default;

export const programsOf = (scenario: Scenario): Program[] =>
  programFamilies.flatMap((family) => {
    const choice = scenario[family];
    return choice?.id === PROGRAM_ID ? [{ family, source: sourceOf(choice) }] : [];
  });

/** Deeper than any scenario inside a request, and shallow enough to skip the cells of tables. */
const MAX_SEARCH_DEPTH = 5;

/** Whether a program occurs in unvalidated data, such as a scenario, a study or values by path. */
export function containsProgram(value: unknown, depth = 0): boolean {
  if (typeof value !== 'object' || value === null || depth > MAX_SEARCH_DEPTH) return false;
  const fields = value as Record<string, Partial<Choice> | undefined>;
  const namesProgram = (family: ProgramFamily): boolean => {
    if (`${family}.source` in fields) return true;
    // A study gives the id by its path, alone or in a list of values to vary.
    const ids = [fields[family]?.id, fields[`${family}.id`]].flat();
    return ids.includes(PROGRAM_ID);
  };
  if (programFamilies.some(namesProgram)) return true;
  return Object.values(value).some((inner) => containsProgram(inner, depth + 1));
}

/** The message of the error that stopped a program, or null if the verdict or note is about something else. */
export function programErrorIn(event: Verdict | Note | null): string | null {
  return event?.violation?.invariant === PROGRAM_ERROR ? event.violation.text : null;
}
