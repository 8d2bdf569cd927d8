/** Separates a document's settings, which a headline is about, from the actions that belong to one run only. */
import { originalOf } from './links/exampleLink.ts';
import type { PlaygroundDocument, RunSpec, ScalingSettings } from '../content/schema/document.ts';
import { buildsDesign } from '../content/schema/rows.ts';
import type { Command } from '../engine/contract/command.ts';
import type { Scenario } from '../engine/contract/scenario.ts';
import { locateDesigns, runsOf } from './designs.ts';
import { commandsWithout, runDifferences, scenarioDifferences } from './differences.ts';
import { type Catalog, isSameValue, withLiveValues } from './parameters.ts';
import { showsCurve } from './presentation.ts';
import { switchCommands } from './switches.ts';

/** The commands of a run that the user has added to those of its example. */
export function ownCommands(document: PlaygroundDocument, { commands }: RunSpec = document): Command[] {
  const original = originalOf(document);
  return commandsWithout(commands, original ? runsOf(original).flatMap((run) => run.commands) : []);
}

/** The commands of the user's that set no parameter, such as a crash. Other seeds and sizes cannot repeat them. */
export const actionsOf = (document: PlaygroundDocument, run: RunSpec): Command[] =>
  commandsWithout(ownCommands(document, run), switchCommands(document.display, run.commands)).filter(
    (one) => one.do !== 'set',
  );

/** The user's latest action in some `runs`, up to the second `until`. It leaves out those that have `failed` to do anything. */
export const findAction = (
  document: PlaygroundDocument,
  until = Infinity,
  failed: readonly Command[] = [],
  runs: readonly RunSpec[] = runsOf(document),
): Command | undefined =>
  runs
    .flatMap((run) => actionsOf(document, run))
    // A scheduled end is part of the action that it ends.
    .filter(({ time, since }) => time <= until && since === undefined)
    .filter((action) => !failed.some((one) => one.time === action.time && one.do === action.do))
    .sort((a, b) => a.time - b.time)
    .at(-1);

export const nameAction = (action: Command): string => (action.do === 'crash' ? 'the crash' : 'your action');

/** "your crash", "your crashes", "your action" or "your actions". A recovery is part of the crash that it ends. */
export function nameActions(document: PlaygroundDocument): string {
  // Linked runs each have a copy of an action.
  const byRun = runsOf(document).map((run) =>
    actionsOf(document, run).filter((one) => one.do !== 'restart' && one.since === undefined),
  );
  const isSeveral = byRun.some(({ length }) => length > 1);
  const actions = byRun.flat();
  if (actions.length > 0 && actions.every((one) => one.do === 'crash'))
    return isSeveral ? 'your crashes' : 'your crash';
  return isSeveral ? 'your actions' : 'your action';
}

/** Whether the headline and the headers are about what the user's actions did. A team that rows build keeps its diagnosis. */
export const statesActions = (document: PlaygroundDocument): boolean =>
  findAction(document) !== undefined && !buildsDesign(document.display);

/** "without your crash", as a remark on means over several runs. Undefined if they leave out nothing of the user's. */
export const remarkOnActions = (document: PlaygroundDocument): string | undefined =>
  findAction(document) && `without ${nameActions(document)}`;

/** The same in a sentence, or an empty text. */
export function noteActions(document: PlaygroundDocument): string {
  const remark = remarkOnActions(document);
  return remark ? `The means are measured ${remark}.` : '';
}

/**
 * The second from which a link shows what its author did: that of the last value set in an example, or of the last in
 * which the run parted from a kept one. A run that parted by actions alone opens at the first of those.
 */
export function findChangeTime(document: PlaygroundDocument): number | undefined {
  const { scenario, commands, pinned, view } = document;
  const settings = originalOf(document) ? ownCommands(document).filter((one) => one.do === 'set') : [];
  const changes = pinned
    .filter((run) => !run.linked && isSameValue(run.scenario, scenario))
    .flatMap((run) => [
      ...commandsWithout(commands, run.commands),
      ...commandsWithout(run.commands, commands),
    ])
    .concat(settings.filter(({ time }) => time > 0))
    .sort((a, b) => a.time - b.time);
  const change = changes.findLast((one) => one.do === 'set') ?? changes.at(0);
  return change && view.time === undefined && !view.hidesAnswer
    ? Math.max(view.start ?? 0, change.time)
    : undefined;
}

/** The Scaling tab's choices that decide what is simulated and who wins. The others only present the results. */
const EXPERIMENT: readonly (keyof ScalingSettings)[] = [
  'measure',
  'against',
  'from',
  'to',
  'steps',
  'spacing',
  'seeds',
  'seconds',
  'target',
  'work',
  'better',
];

/** Whether the user has given an example's curve another measure, axis, range or number of seeds. */
export function hasOtherExperiment(document: PlaygroundDocument, original = originalOf(document)): boolean {
  const chosen = document.view.scaling ?? {};
  return original !== undefined && EXPERIMENT.some((key) => chosen[key] !== original.view.scaling?.[key]);
}

/** Leaves out how the user looks at the runs. The curve's experiment and the selected run stay, since the headline depends on them. */
export function withoutViewChoices(document: PlaygroundDocument): PlaygroundDocument {
  const { duration, charts, seeds, scaling, selected } = document.view;
  const original = originalOf(document);
  // A headline is about both of two runs, whichever is selected.
  const isAboutSelected = selected !== undefined && document.pinned.length > 1 && showsCurve(document);
  const view = {
    ...(original?.view ?? { charts, seeds, scaling }),
    duration,
    ...(isAboutSelected && { selected }),
  };
  const isReplotted = original && showsCurve(original) && hasOtherExperiment(document);
  return { ...document, view: isReplotted ? { ...view, scaling: { ...scaling, tile: true } } : view };
}

/** The document as if its runs had started with the values that the user set before the second `until`. */
export function withStartingValues(document: PlaygroundDocument, until = Infinity): PlaygroundDocument {
  function settleRun<Run extends RunSpec>(run: Run): Run {
    const added = ownCommands(document, run);
    const switched = switchCommands(document.display, run.commands);
    const settings = added.filter((one) => one.do === 'set' || switched.includes(one));
    const applied = settings.filter(({ time }) => time < until);
    return {
      ...run,
      scenario: withLiveValues(run.scenario, applied),
      commands: commandsWithout(run.commands, settings),
    };
  }
  const start = document.start && { start: settleRun(document.start) };
  return { ...settleRun(document), pinned: document.pinned.map(settleRun), ...start };
}

export const withoutActions = <Run extends RunSpec>(document: PlaygroundDocument, run: Run): Run => ({
  ...run,
  commands: commandsWithout(run.commands, actionsOf(document, run)),
});

/** The document with its starting values, and without the user's actions. */
export function settle(document: PlaygroundDocument, until = Infinity): PlaygroundDocument {
  const pinned = document.pinned.map((run) => withoutActions(document, run));
  return withStartingValues({ ...withoutActions(document, document), pinned }, until);
}

/** What a finding is about: the settings up to the second `until`. */
export const subjectOfHeadline = (document: PlaygroundDocument, until?: number): PlaygroundDocument =>
  settle(withoutViewChoices(document), until);

/** What a headline can be about besides its runs: the experiment and the selected design. */
function listSubjects(document: PlaygroundDocument): unknown[] {
  const { scaling, duration, measured, studies, selected } = document.view;
  return [
    document.pinned.length,
    ...EXPERIMENT.map((key) => scaling?.[key]),
    duration,
    measured,
    studies === true,
    selected,
  ];
}

/** Whether two documents have the same experiment and selected design, and runs that `isSameRun` pairs. */
function hasSameSubjects(
  a: PlaygroundDocument,
  b: PlaygroundDocument,
  isSameRun: (a: RunSpec, b: RunSpec) => boolean,
): boolean {
  const [subjects, runs] = [listSubjects(b), runsOf(b)];
  return (
    listSubjects(a).every((subject, index) => isSameValue(subject, subjects[index])) &&
    runsOf(a).every((run, index) => isSameRun(run, runs[index]))
  );
}

/**
 * Whether `after` still has the headline that the user typed for `before`, although its settings differ. An edit passes
 * on the very same object, whereas a link with equal words brings its own.
 */
export function outdatesHeadline(before: PlaygroundDocument, after: PlaygroundDocument): boolean {
  if (!after.view.headline || after.view.headline !== before.view.headline) return false;
  return !hasSameSubjects(
    before,
    after,
    (a, b) => isSameValue(a.scenario, b.scenario) && isSameValue(a.commands, b.commands),
  );
}

/**
 * Whether a document has come back to the settings and actions of an `earlier` one, as when a slider is moved back. A
 * slider's new run has the earlier live values from its start, so only the values with which the runs end are compared.
 */
export function hasReturnedTo(
  catalog: Catalog,
  earlier: PlaygroundDocument,
  document: PlaygroundDocument,
): boolean {
  const settingsOf = ({ scenario, commands }: RunSpec): Scenario => withLiveValues(scenario, commands);
  // A switch that was on for a while is part of what happened, although its last value does not show that.
  function listEvents({ commands }: RunSpec): Command[] {
    const switched = switchCommands(earlier.display, commands);
    const isTakenBack = (one: Command, index: number): boolean =>
      one.do === 'set' && switched.slice(index + 1).some(({ path }) => path === one.path);
    return [
      ...commandsWithout(commands, switched).filter((one) => one.do !== 'set'),
      ...switched.filter(isTakenBack),
    ];
  }
  return hasSameSubjects(earlier, document, (a, b) => {
    const [before, after] = [a, b].map(listEvents);
    return (
      scenarioDifferences(catalog, settingsOf(a), settingsOf(b)).length === 0 &&
      commandsWithout(before, after).length === 0 &&
      commandsWithout(after, before).length === 0
    );
  });
}

/** Whether a settled document has the runs of its example, also if a setting was changed and changed back. */
export function hasDefaultSettings(catalog: Catalog, document: PlaygroundDocument): boolean {
  const original = originalOf(document);
  if (!original || original.view.duration !== document.view.duration) return false;
  if (original.pinned.length !== document.pinned.length || hasOtherExperiment(document)) return false;
  const runs = runsOf(document);
  // The shipped headline would lack a name that the user has typed, and is about no selected run.
  if (runs.some(({ name }) => name !== undefined) || document.view.selected !== undefined) return false;
  const positions = original.pinned.length > 0 ? locateDesigns(document) : [0];
  return runsOf(original).every(
    (base, design) =>
      positions[design] >= 0 && runDifferences(catalog, runs[positions[design]], base).length === 0,
  );
}
