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
  /** Pinned runs by label. Each replaces whole fields of the scenario, or the commands. */
  pinned?: Readonly<Record<string, Partial<Scenario> & Pick<ExampleSpec, 'commands'>>>;
  /** With pinned runs, a picture in `main` opens side by side. The scaling curve is shown unless `scaling.tile` is false. */
  view: ViewSettings;
  /** Shows the first run alone, where the pinned ones are only there for Scaling. */
  opensAlone?: boolean;
}

function sideBySide(view: ViewSettings): ViewSettings {
  const { main = 'network' } = view;
  if (main !== 'network' && main !== 'sequence' && main !== 'environment' && main !== 'stage') return view;
  return { ...view, main: 'compare', compared: main };
}

/** Expands examples into complete Playground documents. */
export function defineExamples(specs: readonly ExampleSpec[]): Example[] {
  return specs.map((spec) => {
    const {
      scenario: fields,
      commands = [],
      label,
      pinned = {},
      view: own,
      opensAlone,
      ...description
    } = spec;
    const view = { ...own, scaling: { tile: true, ...own.scaling } };
    const scenario: Scenario = { ...plainScenario, ...fields };
    const runs = Object.entries(pinned).map(([label, { commands: own = commands, ...changes }]) => ({
      label,
      linked: true,
      scenario: { ...scenario, ...changes },
      commands: own,
    }));
    return {
      ...description,
      document: {
        example: description.id,
        scenario,
        commands,
        pinned: runs,
        view: runs.length > 0 && !opensAlone ? sideBySide(view) : view,
        ...(label && { label }),
      },
    };
  });
}
