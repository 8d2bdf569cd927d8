import type { ViewSettings } from '../documents/document.ts';
import type { Command } from '../../engine/contract/command.ts';
import { plainScenario } from '../../engine/contract/demo.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import type { Example } from './example.ts';

interface ExampleSpec extends Omit<Example, 'document'> {
  /** What differs from `plainScenario`. */
  scenario: Partial<Scenario> & Pick<Scenario, 'agents' | 'environment'>;
  /** Scripted actions, which appear on the timeline. */
  commands?: readonly Command[];
  /** Names the scenario next to its pinned runs. */
  label?: string;
  /** The runs that it is compared with, by label. Each replaces whole fields of the scenario, or the commands. */
  pinned?: Readonly<Record<string, Partial<Scenario> & Pick<ExampleSpec, 'commands'>>>;
  /** With pinned runs, a picture in `main` opens side by side. The scaling curve is shown unless `scaling.tile` is false. */
  view: ViewSettings;
  /** Shows the first run alone, where the pinned ones are only there for Scaling. */
  opensAlone?: boolean;
}

/** Opens the Compare view with the main picture once per run. Other views stay as they are. */
function sideBySide(view: ViewSettings): ViewSettings {
  const { main = 'network' } = view;
  if (main !== 'network' && main !== 'sequence' && main !== 'environment' && main !== 'stage') return view;
  return { ...view, main: 'compare', compared: main };
}

function defineExample(spec: ExampleSpec): Example {
  const { scenario: overrides, commands = [], label, pinned = {}, view, opensAlone, ...details } = spec;
  const scenario: Scenario = { ...plainScenario, ...overrides };
  const pinnedRuns = Object.entries(pinned).map(([runLabel, { commands: runCommands, ...changes }]) => ({
    label: runLabel,
    // It follows the user's changes to the settings that it shares with the main run.
    linked: true,
    scenario: { ...scenario, ...changes },
    commands: runCommands ?? commands,
  }));
  const viewWithCurve = { ...view, scaling: { tile: true, ...view.scaling } };
  return {
    ...details,
    document: {
      example: spec.id,
      scenario,
      commands,
      pinned: pinnedRuns,
      view: pinnedRuns.length > 0 && !opensAlone ? sideBySide(viewWithCurve) : viewWithCurve,
      ...(label && { label }),
    },
  };
}

/** Expands examples into complete Playground documents. */
export const defineExamples = (specs: readonly ExampleSpec[]): Example[] => specs.map(defineExample);
