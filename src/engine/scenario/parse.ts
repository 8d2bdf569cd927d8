import { catalog, sections } from '../catalog.ts';
import { migrate } from './migrate.ts';
import { type Choice, type Scenario, several, type SeveralFamily, single } from '../contract/scenario.ts';
import type { Entry } from '../contract/entry.ts';
import type { Params } from '../contract/params.ts';
import { checkText, checkValue, fill, show } from '../contract/values.ts';
import { atOnce, type Pausing } from '../contract/pausing.ts';

export interface Problem {
  /** Where, as a path such as "protocol.fanout". */
  path: string;
  /** What came and what was expected, path included, ending without a stop. */
  message: string;
}

export type Parsed = { ok: true; scenario: Scenario } | { ok: false; problems: Problem[] };

const required = new Set<string>(['topology', 'network', 'protocol', 'environment']);
const known = new Set<string>(['version', 'title', 'seed', 'agents', '$schema', ...single, ...several]);
const AGENTS_AT_MOST = 1_000_000;
/** The kernel tells sixteen layers apart, and five families have one each. */
const SEVERAL_AT_MOST = 11;

/**
 * Reads a scenario from JSON already parsed. Strict: an unknown key, entry or parameter, a value out of range and a missing family are
 * problems; absent parameters take their defaults. Never throws.
 */
export const parseScenario = (written: unknown): Parsed => atOnce(parsing(written));

/** The same with pauses. */
export function* parsing(written: unknown): Pausing<Parsed> {
  const json = migrate(written);
  const problems: Problem[] = [];
  const blame = (path: string, message: string) => problems.push({ path, message });
  if (typeof json !== 'object' || json === null || Array.isArray(json))
    return { ok: false, problems: [{ path: '', message: `scenario: ${show(json)}; expected an object` }] };
  const given = json as Record<string, unknown>;
  for (const key of Object.keys(given))
    if (!known.has(key))
      blame(key, `${show(key)} is not a field of a scenario; expected ${[...known].join(', ')}`);
  if (given.version !== 1) blame('version', `version: ${show(given.version)}; expected 1`);
  if (!Number.isSafeInteger(given.seed)) blame('seed', `seed: ${show(given.seed)}; expected a whole number`);
  const agents = given.agents;
  if (!Number.isInteger(agents) || (agents as number) < 1 || (agents as number) > AGENTS_AT_MOST)
    blame('agents', `agents: ${show(agents)}; expected a whole number from 1 to ${AGENTS_AT_MOST}`);
  if (given.title !== undefined && (typeof given.title !== 'string' || given.title.length > 200))
    blame('title', `title: ${show(given.title)}; expected text of at most 200 characters`);
  const scenario: Record<string, unknown> = { version: 1, seed: given.seed, agents };
  if (given.title !== undefined) scenario.title = given.title;
  for (const name of single) {
    if (given[name] === undefined) {
      if (required.has(name)) blame(name, `${name}: nothing; expected an object with an id`);
      continue;
    }
    scenario[name] = yield* parseChoice(name, name, given[name], blame);
  }
  for (const name of several) {
    const list = given[name];
    if (list === undefined) continue;
    if (!Array.isArray(list) || list.length > 10)
      blame(name, `${name}: ${show(list)}; expected a list of at most 10`);
    else {
      const choices = [];
      for (const [i, choice] of list.entries())
        choices.push(yield* parseChoice(name, `${name}.${i}`, choice, blame));
      scenario[name] = choices;
    }
  }
  const count = (name: SeveralFamily) => (scenario[name] as unknown[] | undefined)?.length ?? 0;
  if (count('faults') + count('remedies') > SEVERAL_AT_MOST)
    blame(
      'remedies',
      `remedies: ${count('remedies')} beside ${count('faults')} faults; expected at most ${SEVERAL_AT_MOST} of both together`,
    );
  return problems.length > 0
    ? { ok: false, problems }
    : { ok: true, scenario: scenario as unknown as Scenario };
}

function* parseChoice(
  name: keyof typeof catalog,
  path: string,
  given: unknown,
  blame: (path: string, message: string) => void,
): Pausing<Choice | null> {
  if (typeof given !== 'object' || given === null || Array.isArray(given)) {
    blame(path, `${path}: ${show(given)}; expected an object with an id`);
    return null;
  }
  const { id, ...written } = given as Record<string, unknown>;
  const entry = typeof id === 'string' ? entryNamed(name, id) : undefined;
  if (!entry) {
    blame(`${path}.id`, `${path}.id: ${show(id)}; expected one of ${[...catalog[name].keys()].join(', ')}`);
    return null;
  }
  const rest = renamed(entry.params, written);
  for (const [key, value] of Object.entries(rest)) {
    if (!Object.hasOwn(entry.params, key)) {
      blame(
        `${path}.${key}`,
        `${path}.${key}: ${entry.id} has no such parameter; expected one of ${Object.keys(entry.params).join(', ') || 'none'}`,
      );
      continue;
    }
    const [param, at] = [entry.params[key], `${path}.${key}`];
    const problem = param.kind === 'text' ? yield* checkText(param, value, at) : checkValue(param, value, at);
    if (problem !== null) blame(at, problem);
  }
  return { id: entry.id, ...fill(entry.params, rest) };
}

/** A part by its id, or by that of a part that it has taken in. */
const entryNamed = (family: keyof typeof catalog, id: string): Entry | undefined =>
  catalog[family].get(id) ?? [...catalog[family].values()].find(({ was }) => was === id);

/** What older links and files call by a former name, by that of today. */
function renamed(params: Params, written: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const today = new Map(Object.entries(params).map(([key, { was }]) => [was, key]));
  return Object.fromEntries(Object.entries(written).map(([key, value]) => [today.get(key) ?? key, value]));
}

/** The scenario with every default written out; throws a RangeError with all problems if there are any. */
export const completeScenario = (json: unknown): Scenario => atOnce(completing(json));

/** The same with pauses. */
export function* completing(json: unknown): Pausing<Scenario> {
  const parsed = yield* parsing(json);
  if (parsed.ok) return parsed.scenario;
  throw new RangeError(parsed.problems.map((problem) => problem.message).join('\n'));
}

export { sections };
