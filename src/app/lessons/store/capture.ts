import type { PlaygroundDocument, RunSpec } from '../../../content/schema/document.ts';
import type { Command } from '../../../engine/contract/command.ts';
import { originalOf } from '../../../document/links/exampleLink.ts';
import { commandsWithout } from '../../../document/differences.ts';
import { withLiveValues } from '../../../document/parameters.ts';

/** Moves the parameter changes that are not `scripted` by the example out of the commands and into the scenario. */
function settle<Run extends RunSpec>(run: Run, scripted: readonly Command[]): Run {
  const added = commandsWithout(run.commands, scripted);
  const moved = new Set(added.flatMap(({ path }) => path ?? []));
  return {
    ...run,
    scenario: withLiveValues(run.scenario, added),
    commands: run.commands.filter(({ path }) => path === undefined || !moved.has(path)),
  };
}

/**
 * The document with the sliders that the author moved at their final values from time 0, or null if none was moved.
 * Actions and the example's own changes to other parameters keep their times.
 */
export function withSettledSliders(document: PlaygroundDocument): PlaygroundDocument | null {
  const original = originalOf(document);
  const scripted = original ? [original, ...original.pinned].flatMap(({ commands }) => commands) : [];
  const settled = settle(document, scripted);
  if (settled.commands.length === document.commands.length) return null;
  return { ...settled, pinned: document.pinned.map((run) => settle(run, scripted)) };
}
