/** What a visitor sees of the compared runs and their controls. */
import type { PlaygroundController } from '../../../../src/app/playground/store/controller.ts';
import { readControl, type RunParameter } from '../../../../src/app/playground/store/state.ts';
import { findColourPlaces } from '../../../../src/document/colourPlaces.ts';
import { isKeptRun, runsOf } from '../../../../src/document/designs.ts';
import { scenarioDifferences } from '../../../../src/document/differences.ts';
import { lineupOf } from '../../../../src/document/lineup.ts';
import { reachesOneRun } from '../../../../src/document/options.ts';
import { withLiveValues } from '../../../../src/document/parameters.ts';
import { controlsOf } from '../../../../src/document/presentation.ts';
import type { Command } from '../../../../src/engine/contract/command.ts';
import type { Scenario } from '../../../../src/engine/contract/scenario.ts';
import { catalog } from '../tweaks.ts';

export interface ShownRun {
  id: string | undefined;
  label: string;
  colour: number;
  isKept: boolean;
  /** At the playhead. */
  settings: Scenario;
  actions: Command[];
}

export interface Screen {
  runs: ShownRun[];
  controls: RunParameter[];
  hasExamplesHeadline: boolean;
}

export function readScreen({ state, clock }: PlaygroundController): Screen {
  const { document } = state;
  const { labels, answer } = lineupOf(catalog, document);
  const colours = findColourPlaces(catalog, document);
  const runs = runsOf(document).map(({ design, option, scenario, commands }, run) => ({
    // The ticks of another list may reuse the ids of those that they replace.
    id: option === undefined ? design : `${design} ${document.comparison?.path} ${option}`,
    label: labels[run],
    colour: colours[run],
    isKept: isKeptRun(document, run),
    settings: withLiveValues(
      scenario,
      commands.filter(({ time }) => time <= clock.time),
    ),
    actions: commands.filter((command) => command.do !== 'set'),
  }));
  const controls = controlsOf(catalog, document)
    .filter((path) => !reachesOneRun(catalog, document, path))
    .flatMap((path) => readControl(state, path) ?? []);
  return { runs, controls, hasExamplesHeadline: answer !== undefined };
}

export const listDifferences = (a: Scenario, b: Scenario): string[] =>
  [...scenarioDifferences(catalog, a, b), ...scenarioDifferences(catalog, b, a)].map(({ path }) => path);

export const listValues = ({ controls }: Screen): string[] =>
  controls.map(({ path, value }) => `${path}=${String(value)}`);

/** Whether two screens show the same simulations, whatever they call them. */
export const haveSameRuns = (a: Screen, b: Screen): boolean =>
  a.runs.length === b.runs.length &&
  a.runs.every(
    ({ settings, actions }, i) =>
      listDifferences(settings, b.runs[i].settings).length === 0 &&
      JSON.stringify(actions) === JSON.stringify(b.runs[i].actions),
  );

export const lookAlike = (a: Screen, b: Screen): boolean =>
  haveSameRuns(a, b) &&
  a.runs.every(({ label, colour }, i) => label === b.runs[i].label && colour === b.runs[i].colour);
