/** Separates a document's settings, which a headline is about, from the actions that belong to one run only. */
import { originalOf } from './links/exampleLink.ts';
import type { PlaygroundDocument, RunSpec } from '../content/schema/document.ts';
import type { Command } from '../engine/contract/command.ts';
import { runsOf } from './designs.ts';
import { commandsWithout, runDifferences } from './differences.ts';
import { type Catalog, withLiveValues } from './parameters.ts';
import { runLabels } from './lineup.ts';
import { switchCommands } from './switches.ts';

/** The commands of a run that the user has added to those of its example. */
export function ownCommands(document: PlaygroundDocument, { commands }: RunSpec = document): Command[] {
  const original = originalOf(document);
  return commandsWithout(commands, original ? runsOf(original).flatMap((run) => run.commands) : []);
}

/** The commands of the user's that set no parameter, such as a crash. Other seeds and sizes cannot repeat them. */
const actionsOf = (document: PlaygroundDocument, run: RunSpec): Command[] =>
  commandsWithout(ownCommands(document, run), switchCommands(document.display, run.commands)).filter(
    (one) => one.do !== 'set',
  );

/** The user's latest action in any run, up to the second `until`. */
export const findAction = (document: PlaygroundDocument, until = Infinity): Command | undefined =>
  runsOf(document)
    .flatMap((run) => actionsOf(document, run))
    .filter(({ time }) => time <= until)
    .sort((a, b) => a.time - b.time)
    .at(-1);

export const nameAction = (action: Command): string => (action.do === 'crash' ? 'the crash' : 'your action');

/** Leaves out how the user looks at the runs, which must not change the headline. */
export function withoutViewChoices(document: PlaygroundDocument): PlaygroundDocument {
  const { duration, charts, seeds, scaling } = document.view;
  const own = { charts, seeds, scaling };
  return { ...document, view: { ...(originalOf(document)?.view ?? own), duration } };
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

/** The same, without the user's actions. One live run is never judged, so a headline is always about this. */
export function settle(document: PlaygroundDocument, until = Infinity): PlaygroundDocument {
  const withoutActions = <Run extends RunSpec>(run: Run): Run => ({
    ...run,
    commands: commandsWithout(run.commands, actionsOf(document, run)),
  });
  return withStartingValues(
    { ...withoutActions(document), pinned: document.pinned.map(withoutActions) },
    until,
  );
}

/** Whether a settled document has the runs of its example, also if a setting was changed and changed back. */
export function hasDefaultSettings(catalog: Catalog, document: PlaygroundDocument): boolean {
  const original = originalOf(document);
  if (!original || original.view.duration !== document.view.duration) return false;
  if (original.pinned.length !== document.pinned.length) return false;
  const labels = runLabels(catalog, document);
  const originalLabels = runLabels(catalog, original);
  return runsOf(original).every((base, index) => {
    // Editing a pinned run makes it the first.
    const position = labels.indexOf(originalLabels[index]);
    return position >= 0 && runDifferences(catalog, runsOf(document)[position], base).length === 0;
  });
}
