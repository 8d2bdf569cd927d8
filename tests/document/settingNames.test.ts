import { describe, expect, it } from 'vitest';
import { sendingLimit } from '../../src/content/examples/hiddenPictureResult.ts';
import { examples } from '../../src/content/examples/index.ts';
import { listChoices } from '../../src/document/choices.ts';
import { markersOf } from '../../src/document/markers.ts';
import { nameOption } from '../../src/document/options.ts';
import { findParameter, withValue } from '../../src/document/parameters.ts';
import { describeLimit, withGivenName } from '../../src/document/settingNames.ts';
import { catalog, findExample } from '../app/playground/tweaks.ts';

const { scenario, display } = findExample('hidden-picture').document;

describe('a setting that its example has renamed', () => {
  it('has that name in every example, and keeps its module’s among its search words', () => {
    const renamed = examples.flatMap(({ document }) =>
      Object.entries(document.display?.labels ?? {}).flatMap(([path, label]) => {
        const parameter = findParameter(catalog, document.scenario, path);
        return parameter && parameter.param.label !== label ? { document, parameter, label } : [];
      }),
    );
    expect(renamed.length).toBeGreaterThan(30);
    for (const { document, parameter, label } of renamed) {
      const { param } = withGivenName(document.display, parameter);
      expect(param.label).toBe(label);
      expect(param.words).toContain(parameter.param.label);
    }
  });

  it.each([
    ['network.bandwidth', 'Sending limit'],
    ['faults.1.liars', 'Number of liars'],
    ['topology.links', 'Each shares with'],
    // The switch “Don’t wait” is on while this is off.
    ['learner.waits', 'Wait for the slowest'],
  ])('names %s after its control: %s', (path, label) => {
    expect(withGivenName(display, findParameter(catalog, scenario, path)!).param.label).toBe(label);
  });

  it('lends no name to another topology’s parameter at the same path', () => {
    const rewired = { ...scenario, topology: findExample('self-healing').document.scenario.topology };
    const parameter = findParameter(catalog, rewired, 'topology.links')!;
    expect(withGivenName(display, parameter)).toBe(parameter);
  });

  it('has that name on the timeline and in Compare', () => {
    const commands = [{ time: 3, do: 'set', path: 'faults.1.liars', value: 5 } as const];
    expect(markersOf(catalog, { scenario, commands }, 1, undefined, display)[0].label).toBe(
      'Number of liars: 5',
    );
    const withLiars = withValue(scenario, 'faults.1.enabled', true);
    expect(listChoices(catalog, withLiars, display).at(-1)?.label).toBe('Liars');
    expect(nameOption(catalog, scenario, 'faults.byzantine', display)).toBe('No liars');
  });
});

it.each([
  [6000, 'Sending limit: 6 kB a second'],
  [0, 'Sending limit: 6 kB a second'],
  [2000, 'Sending limit: 2 kB/s'],
])('at a bandwidth of %d, the limit’s switch reads “%s”', (value, label) => {
  const { path } = sendingLimit;
  const described = describeLimit(
    sendingLimit,
    findParameter(catalog, withValue(scenario, path, value), path),
  );
  expect(described.label).toBe(label);
  expect(described.help === sendingLimit.help).toBe(value !== 2000);
});
