/**
 * The library's `run`, which the command `murmuration run` also uses. It loads a scenario, applies the overrides,
 * and simulates it together with its pinned runs: the other runs that a link or file holds for comparison.
 */
import type { RunSpec } from '../../content/schema/document.ts';
import { sourceQuestion } from '../../document/links/readQuestion.ts';
import { isSameValue } from '../../document/parameters.ts';
import type { Design } from '../../content/questions/question.ts';
import { withAgentNames } from '../../engine/contract/agentNames.ts';
import type { Command } from '../../engine/contract/command.ts';
import { readProcess, settleSeconds } from '../../engine/contract/processSteps.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { agentNames } from '../../engine/kernel/recording/descriptions.ts';
import type { World } from '../../engine/kernel/world.ts';
import { completeScenario } from '../../engine/scenario/parse.ts';
import type { ImportReport } from '../../input/report.ts';
import { normalizeScenario } from '../../input/scenario.ts';
import { listUnfinished, verdictOf } from '../../engine/kernel/outcome.ts';
import { metricsOf, readMetrics } from '../../analysis/studies/metrics.ts';
import { patched } from '../../analysis/studies/patched.ts';
import { simulate } from '../../analysis/studies/executeRun.ts';
import { hasBroken } from '../../analysis/studies/stoppedRuns.ts';
import type { ByPath } from '../../analysis/studies/study.ts';
import { selectedDesign } from '../../content/questions/setting.ts';
import { rejectValue } from '../../engine/contract/values.ts';
import { rejectUnknownOptions } from './knownOptions.ts';
import { checkMemory } from './memory.ts';
import { splitOverrides } from './overrides.ts';
import { finishWatched } from './sandbox.ts';
import { loadSource } from './source.ts';
import { typedValues } from './typedValues.ts';
import { MORE_TIME_HINT, RAISE_LIMIT_HINT, Warnings } from './warnings.ts';
import { describeLeftOutOfRun } from './leftOut.ts';

export interface RunOptions {
  /** Overrides the scenario's seed. */
  seed?: number;
  /** Duration in simulated seconds. Default: until the run finishes, at most one hour. */
  seconds?: number;
  /** Commands to apply in addition to those in the link or file. */
  commands?: readonly Command[];
  /** Parameter overrides by path, such as `{ 'protocol.fanout': 3 }`. */
  set?: ByPath;
  /** The work limit. By default it scales with the number of agents and the duration. */
  maxEvents?: number;
}

export interface Outcome {
  seed: number;
  /** The final state, such as "converged". "time" means that the duration elapsed, "events" that the work limit was hit. */
  ended: string;
  /** The simulated second at which the run broke or reached the work limit, if it did. The metrics are those of that moment. */
  stoppedAt?: number;
  /** All metrics by full name, such as "world.sent". One without a value, such as the time to finish unfinished work, is NaN. */
  measures: Readonly<Record<string, number>>;
  /** What was migrated or ignored when the link or file was opened, and which overrides a pinned run did not take. */
  notices?: readonly string[];
  /** Warnings about imported data, the simulation and why it stopped. Absent if there are none. */
  warnings?: readonly string[];
  /** Results of the pinned runs of the link or file. Absent if it has none. */
  pinned?: readonly (Outcome & { label: string })[];
}

/** One run with the validated scenario and the imported data behind it. */
export interface RunDetails {
  label?: string;
  scenario: Scenario;
  imports: ImportReport[];
  outcome: Outcome;
}

export interface RunReport {
  outcome: Outcome;
  /** The main run, then the pinned ones. */
  runs: RunDetails[];
  /** The question that the scenario came from, if any. */
  source: ReturnType<typeof sourceQuestion>;
}

/**
 * Runs one simulation from a scenario object, a file, a link, an id, or `{ file, kind, target, columns }` for
 * a data file. Throws a RangeError for invalid input.
 */
export function run(scenario: unknown, options: RunOptions = {}): Outcome {
  return runWithReport(scenario, options).outcome;
}

/** Like `run`, and also says what was run. */
export function runWithReport(scenario: unknown, options: RunOptions): RunReport {
  rejectUnknownOptions(options, { seed: true, seconds: true, commands: true, set: true, maxEvents: true });
  const { seconds, maxEvents } = options;
  if (seconds !== undefined && !(seconds >= 0)) rejectValue('seconds', seconds, 'a number of at least 0');
  if (maxEvents !== undefined && !(Number.isSafeInteger(maxEvents) && maxEvents > 0))
    rejectValue('maxEvents', maxEvents, 'a positive whole number');
  const loaded = loadSource(scenario);
  const { document } = loaded;
  // A scenario that came from a question, and was not edited since, is one of that question's labelled designs.
  const source = loaded.question?.edited ? null : sourceQuestion(loaded);
  const design = source ? selectedDesign(source.question, source.setting) : undefined;
  const set = { ...options.set, ...(options.seed !== undefined && { seed: options.seed }) };
  const commands = [...document.commands, ...(options.commands ?? [])];
  const main = runOne({ scenario: document.scenario, commands }, { ...options, set });
  const overrides = document.pinned.map((spec) => splitOverrides(spec, document, set));
  const pinned = document.pinned.map((spec, i) => ({
    ...runOne(spec, { ...options, set: overrides[i].shared }),
    label: spec.name ?? spec.label ?? `Pinned run ${i + 1}`,
  }));
  const keepers = overrides.flatMap(({ kept }, i) =>
    kept.length > 0 ? `"${pinned[i].label}" keeps its own ${kept.join(' and ')}.` : [],
  );
  const notices = [...loaded.notices, ...keepers];
  const warnings = [...(main.outcome.warnings ?? []), ...designWarnings(set, design)];
  const outcome = {
    ...main.outcome,
    ...(warnings.length > 0 && { warnings }),
    ...(notices.length > 0 && { notices }),
    ...(pinned.length > 0 && { pinned: pinned.map((pin) => ({ label: pin.label, ...pin.outcome })) }),
  };
  // The main run takes every override, so its label may stand for a value that it no longer has.
  const label = keepers.length > 0 ? undefined : (document.name ?? document.label);
  return { outcome, runs: [{ ...main, label }, ...pinned], source };
}

function describeWarmUp({ environment, agents }: Scenario): string {
  const seconds = Math.ceil(settleSeconds(readProcess(environment), agents));
  return `The run ended during its warm-up of ${seconds} simulated seconds, so its output is not that of a long run. Run it for longer, as with --seconds ${10 * seconds}, and read the output after warm-up.`;
}

const elapsedIn = ({ now }: World): number => Number(now.toPrecision(4));

/** The run's warnings, and what happened if it broke. */
function listWarnings(world: World, isBroken: boolean): string[] {
  const warnings = [...world.warnings];
  if (isBroken)
    warnings.push(
      verdictOf(world).text,
      `The run stopped there, after ${elapsedIn(world)} simulated seconds, and its metrics cover only that time.`,
    );
  return warnings.map((text) => withAgentNames(text, agentNames(world)));
}

function runOne({ scenario: written, commands }: RunSpec, options: RunOptions): RunDetails {
  const { seconds, maxEvents, set = {} } = options;
  // `normalized` has its imported data read, and `complete` also has every default filled in.
  const scenario = patched(written, typedValues(written, set));
  const normalized = normalizeScenario(scenario);
  const complete = completeScenario(normalized.scenario);
  checkMemory(complete);
  const { seed } = complete;
  const warnings = new Warnings();
  warnings.addAll(normalized.warnings);
  const { world, ended, unfinished, measures } = finishWatched(complete, function* (isLate) {
    const end = yield* simulate({ commands, seconds, maxEvents }, complete, isLate);
    const withheld = listUnfinished(end.world, end.ended);
    const ids = [...metricsOf(complete).keys()];
    return { ...end, unfinished: withheld, measures: yield* readMetrics(end.world, ids, withheld) };
  });
  const isBroken = hasBroken(options, ended);
  warnings.addAll(listWarnings(world, isBroken));
  warnings.addAll(describeLeftOutOfRun(complete, measures));
  if (ended === 'events') {
    const elapsed = elapsedIn(world);
    const progress = seconds === undefined ? elapsed : `${elapsed} of ${seconds}`;
    warnings.add(`The work limit cut the run short after ${progress} simulated seconds. ${RAISE_LIMIT_HINT}`);
  }
  if (ended === 'time' && unfinished.length > 0)
    warnings.add(
      `The run stopped after ${world.now} simulated seconds with its work unfinished, so there is no value for ${unfinished.join(', ')}. ${MORE_TIME_HINT}`,
    );
  if (ended === 'time' && Number.isNaN(measures['environment.settledThroughput']))
    warnings.add(describeWarmUp(complete));
  return {
    scenario: complete,
    imports: normalized.reports.map(({ report }) => report),
    outcome: {
      seed,
      ended,
      ...((isBroken || ended === 'events') && { stoppedAt: world.now }),
      measures,
      ...(warnings.list.length > 0 && { warnings: warnings.list }),
    },
  };
}

/** Warns where an override replaces a value that the label of a question's design may stand for. */
function designWarnings(overrides: ByPath, design?: Design): string[] {
  if (!design) return [];
  return Object.keys(overrides)
    .filter((path) => Object.hasOwn(design.patch, path) && !isSameValue(design.patch[path], overrides[path]))
    .map((path) => `Setting ${path} changes the design "${design.label}", so its label may no longer apply.`);
}
