import { compareRuns } from '../schema/compareRuns.ts';
import type { DisplaySettings, NamedPicture } from '../schema/display.ts';
import type { ViewSettings } from '../schema/document.ts';
import type { Command } from '../../engine/contract/command.ts';
import { plainScenario } from '../../engine/contract/demo.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import type { Example } from './example.ts';

/** A run beside the first. It replaces whole fields of the scenario, or the commands. */
interface RivalSpec extends Partial<Scenario> {
  /**
   * The settings that define it: a family such as "protocol", a parameter such as "learner.rate", or "agents". It
   * shares all others with the first run, and has its label and its part in the answer only while these are unchanged.
   */
  own: readonly string[];
  commands?: readonly Command[];
}

interface ExampleSpec extends Omit<Example, 'document'>, Omit<DisplaySettings, 'pictures'> {
  /** What differs from `plainScenario`. */
  scenario: Partial<Scenario> & Pick<Scenario, 'agents' | 'environment'>;
  /** Scripted actions, which appear on the timeline. */
  commands?: readonly Command[];
  /** Names the scenario next to its pinned runs. */
  label?: string;
  /** The runs that it is compared with, by label. Links store that label as the run's id. */
  pinned?: Readonly<Record<string, RivalSpec>>;
  /** The label of the pinned run that wins at the opening settings, if one does. It takes the first colour. */
  winner?: string;
  /** With pinned runs, a picture in `main` opens side by side. The scaling curve is shown unless `scaling.tile` is false. */
  view: ViewSettings;
  /** Offers the picture of `view` as Live, and the Environment view as Summary. */
  summaryView?: {
    /** Needed if both pictures are panels of the Environment view. */
    panel?: string;
    /** The example opens on Summary instead of Live. */
    opens?: boolean;
  };
}

/** Opens the Compare view with the main picture once per run. Other views stay as they are. */
function sideBySide(view: ViewSettings): ViewSettings {
  const { main = 'network' } = view;
  if (main !== 'network' && main !== 'sequence' && main !== 'environment' && main !== 'stage') return view;
  return { ...view, main: 'compare', compared: main };
}

const liveAndSummary = ({ compared, main, panel }: ViewSettings, summaryPanel = panel): NamedPicture[] => [
  { label: 'Live', picture: (compared ?? main) === 'environment' ? 'environment' : 'network', panel },
  { label: 'Summary', picture: 'environment', panel: summaryPanel },
];

function defineExample(spec: ExampleSpec): Example {
  const {
    id,
    listing,
    source,
    title,
    question,
    description,
    asksAbout,
    describes,
    summary,
    keywords,
    ...behaviour
  } = spec;
  const { answer, suggestion, action, nameRun, cause, hasRealAlternatives, yardstick, caveat, ...content } =
    behaviour;
  const {
    scenario: overrides,
    commands = [],
    label,
    pinned = {},
    winner,
    view,
    summaryView,
    ...display
  } = content;
  const scenario: Scenario = { ...plainScenario, ...overrides };
  const pinnedRuns = Object.entries(pinned).map(([design, { own, commands: runCommands, ...changes }]) => ({
    label: design,
    // It follows the user's changes to the settings that it shares with the main run.
    linked: true,
    scenario: { ...scenario, ...changes },
    commands: runCommands ?? commands,
    design,
    own,
  }));
  const first = {
    scenario,
    commands,
    ...(label && { label }),
    ...(pinnedRuns.length > 0 && { design: label ?? 'first' }),
  };
  const opening: ViewSettings = summaryView?.opens
    ? { ...view, main: 'environment', panel: summaryView.panel ?? view.panel }
    : view;
  const viewWithCurve = { ...opening, scaling: { tile: true, ...view.scaling } };
  return {
    ...{ id, listing, source, title, question, description, asksAbout, describes, summary, keywords },
    ...{ answer, suggestion, action, nameRun, cause, hasRealAlternatives, yardstick, caveat },
    document: {
      example: id,
      ...compareRuns(first, pinnedRuns, 1 + pinnedRuns.findIndex(({ design }) => design === winner)),
      view: pinnedRuns.length > 0 ? sideBySide(viewWithCurve) : viewWithCurve,
      display: { ...display, ...(summaryView && { pictures: liveAndSummary(view, summaryView.panel) }) },
    },
  };
}

/** Expands examples into complete Playground documents. */
export const defineExamples = (specs: readonly ExampleSpec[]): Example[] => specs.map(defineExample);
