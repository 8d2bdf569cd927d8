import { compareRuns } from '../../../content/schema/compareRuns.ts';
import type { DisplaySettings } from '../../../content/schema/display.ts';
import type {
  PinnedRun,
  PlaygroundDocument,
  ViewName,
  ViewSettings,
} from '../../../content/schema/document.ts';
import type { Command } from '../../../engine/contract/command.ts';
import type { Value } from '../../../engine/contract/params.ts';
import { type Scenario, type SingleFamily, single } from '../../../engine/contract/scenario.ts';
import { examples } from '../../../content/examples/index.ts';
import type { Stage } from '../lesson.ts';
import { rowIds } from '../../../content/schema/rows.ts';
import { switchPaths } from '../../../document/switches.ts';

/** A module with an `id` replaces the example's. One without changes its parameters. */
type Changes = Partial<Omit<Scenario, SingleFamily> & Record<SingleFamily, Record<string, Value>>>;

interface Variation {
  changes?: Changes;
  commands?: readonly Command[];
  label?: string;
  /** For a run that is alone, the settings that its label is about. */
  own?: readonly string[];
  /** Replaces the example's pinned runs, by label, each with the settings that define it. Without it they are kept only if the scenario is unchanged. */
  pinned?: Record<string, Changes & { own: readonly string[] }>;
  /** Keeps the example's pinned runs in spite of `changes`, which they get too. */
  keepsPinned?: boolean;
  /** Which of `pinned` takes the first colour. Default: the one that has it in the example. */
  winner?: string;
  view?: ViewSettings;
  /** The tabs that the reader gets. The first is the main view. */
  views: readonly ViewName[];
  /** The paths of the parameters that the reader can change. */
  controls: readonly string[];
  /** Whether the reader can crash agents, cut links and drop messages. */
  actions?: boolean;
}

function withChanges(base: Scenario, changes: Changes): Scenario {
  // `single` lists the families of which a scenario has at most one module, such as the protocol.
  const merged = single
    .filter((family) => changes[family] && !('id' in changes[family]))
    .map((family) => [family, { ...base[family], ...changes[family] }]);
  return { ...base, ...changes, ...Object.fromEntries(merged) };
}

const toPinnedRuns = (base: Scenario, changesByLabel: Variation['pinned'] = {}): PinnedRun[] =>
  Object.entries(changesByLabel).map(([label, { own, ...changes }]) => ({
    label,
    linked: true,
    scenario: withChanges(base, changes),
    commands: [],
    own,
  }));

/** The example's notes, under the ids that its runs have in a step. */
function moveNotes(
  notes: Readonly<Record<string, string>>,
  runs: readonly PinnedRun[],
): Record<string, string> {
  const idOf = (key: string): string => runs.find(({ label }) => label === key)?.design ?? key;
  return Object.fromEntries(Object.entries(notes).map(([key, note]) => [idOf(key), note]));
}

/**
 * A step keeps the example's picture and tally. It has its own slider limits and timing, unless it offers the example's
 * switches or rows.
 */
function displayOfStep(
  { display = {} }: PlaygroundDocument,
  controls: readonly string[],
): DisplaySettings | undefined {
  const { tally, drawing } = display;
  if ([...rowIds(display), ...switchPaths(display)].some((id) => controls.includes(id))) return display;
  return (tally ?? drawing) ? { tally, drawing } : undefined;
}

/** A run that has the label of one of the `designs` stands for that design, and one without a label for the first. */
function buildStage(id: string, variation: Variation, designs: readonly PinnedRun[]): Stage {
  const example = examples.find((candidate) => candidate.id === id);
  if (!example) throw new RangeError(`example: "${id}"; expected the id of a Playground example`);
  const { changes, commands = [], views, controls, actions = false } = variation;
  const { document, title } = example;
  const scenario = withChanges({ ...document.scenario, title }, changes ?? {});
  const { keepsPinned = !changes && !variation.pinned } = variation;
  const kept = changes
    ? document.pinned.map((run) => ({ ...run, scenario: withChanges(run.scenario, changes) }))
    : document.pinned;
  const { winner = document.pinned.find((run) => run.colour === 0)?.label } = variation;
  const pinned = keepsPinned ? kept : toPinnedRuns(scenario, variation.pinned);
  const label = variation.label ?? (keepsPinned ? document.label : undefined);
  // A step chooses its own starting point, and its text describes a single seed.
  const { start: _start, seeds: _seeds, window: _window, ...inherited } = document.view;
  // A step with its own pace keeps it throughout.
  if (variation.view?.pace) delete inherited.fastForward;
  // Without a comparison, the example's panel is shown for the one run.
  const compared = views.includes('compare') ? inherited.compared : undefined;
  const view = { ...inherited, compared, main: views[0], controls, ...variation.view };
  const display = displayOfStep(document, controls);
  const [first, ...rivals] = [{ label, scenario, commands, own: variation.own }, ...pinned].map(
    (run: PinnedRun) => {
      const design = run.label === undefined ? designs.at(0) : designs.find((one) => one.label === run.label);
      return {
        ...run,
        design: design?.design,
        own: [...new Set([...(design?.own ?? []), ...(run.own ?? [])])],
      };
    },
  );
  const runs = compareRuns(first, rivals, 1 + rivals.findIndex((run) => run.label === winner));
  const notes = display?.runNotes && { runNotes: moveNotes(display.runNotes, [runs, ...runs.pinned]) };
  return {
    playground: { ...runs, view, display: display && { ...display, ...notes } },
    views,
    controls,
    actions,
  };
}

/** What a step of a built-in lesson runs and shows, as a variation of a Playground example. */
export const fromExample = (id: string, variation: Variation): Stage => buildStage(id, variation, []);

/** A tour's step, which offers only its action. Whoever leaves the tour there gets the example's text and controls. */
export function playableExample(
  id: string,
  { display: own, ...variation }: Omit<Variation, 'controls'> & { display?: DisplaySettings },
): Stage {
  const original = examples.find((candidate) => candidate.id === id)?.document;
  const { view, display: inherited, pinned = [] } = original ?? {};
  const display = own ? { ...inherited, ...own } : inherited;
  const stage = buildStage(
    id,
    {
      ...variation,
      controls: [],
      view: { controls: view?.controls, ...variation.view },
    },
    original && pinned.length > 0 ? [original, ...pinned] : [],
  );
  return { ...stage, playground: stage.playground && { ...stage.playground, example: id, display } };
}
