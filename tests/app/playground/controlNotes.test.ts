import { describe, expect, it } from 'vitest';
import { withoutIdleOptions } from '../../../src/app/playground/controls/store/idleOption.ts';
import {
  COLUMN_END,
  nameFaultWarnings,
  needsAttention,
  placeWarning,
} from '../../../src/app/playground/controls/store/warningPlaces.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { listWarnings } from '../../../src/engine/kernel/warnings.ts';
import { rlParams } from '../../../src/engine/modules/learners/shared/params.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { blankDocument } from '../../../src/document/presentation.ts';
import { catalog } from '../../helpers/demos.ts';

const blank = blankDocument.scenario;

it('offers to share observations only where there are some', () => {
  const menuIn = (id: string, value: string) =>
    withoutIdleOptions(catalog, id, { param: rlParams.shares, value });
  expect(menuIn('bandit', 'nothing')).toMatchObject({ options: [{ value: 'nothing' }] });
  expect(menuIn('bandit', 'sensation')).toEqual(rlParams.shares);
  expect(menuIn('pursuit', 'nothing')).toEqual(rlParams.shares);
});

describe('a warning', () => {
  function placesIn(changes: Partial<Scenario>): string[] {
    const scenario = { ...blank, ...changes };
    return placeWarning(catalog, scenario, listWarnings(openWorld(scenario))[0]).places;
  }

  it('belongs to the parameter that it names, or else to its module', () => {
    expect(placesIn({ agents: 4, topology: { id: 'random-regular', degree: 4 } })[0]).toBe('topology.degree');
    expect(placesIn({ remedies: [{ id: 'quarantine' }] }).slice(-2)).toEqual(['remedies.0', COLUMN_END]);
  });

  it('has a label in place of the path that begins it', () => {
    expect(placeWarning(catalog, blank, { text: 'network.loss: too high.', owner: 'protocol' })).toEqual({
      text: 'Packet loss: too high.',
      places: ['network.loss', 'network', COLUMN_END],
    });
  });

  it('calls that parameter what its control is called', () => {
    const display = { labels: { 'network.loss': 'Lost letters' } };
    const { text } = placeWarning(catalog, blank, { text: 'network.loss: too high.' }, display);
    expect(text).toBe('Lost letters: too high.');
  });
});

describe('a warning that needs no attention', () => {
  it.each([true, false])('follows its fault’s switch, here %s', (enabled) => {
    const scenario = { ...blank, faults: [{ id: 'crash', enabled }] };
    expect(needsAttention(catalog, scenario, { text: 'Too many.', owner: 'faults.0' }, false)).toBe(enabled);
  });

  it('is one about a workload that the card explains', () => {
    const isShown = (owner: string, isExplained: boolean) =>
      needsAttention(catalog, blank, { text: 'Too heavy.', owner }, isExplained);
    expect(isShown('environment', true)).toBe(false);
    expect(isShown('environment', false)).toBe(true);
    expect(isShown('topology', true)).toBe(true);
  });
});

it('a fault’s warning names the compared runs that it is about, unless those are all', () => {
  const [nobody, idle] = [
    { text: 'No match.', owner: 'faults.0' },
    { text: 'Idle.', owner: 'protocol' },
  ];
  const texts = (...byRun: Parameters<typeof nameFaultWarnings>[0]) => [
    ...new Set(nameFaultWarnings(byRun, ['Team', 'Single']).map(({ text }) => text)),
  ];
  expect(texts([], [nobody, idle])).toEqual(['Single: No match.']);
  expect(texts([nobody, idle], [])).toEqual(['Team: No match.', 'Idle.']);
  expect(texts([nobody], [nobody])).toEqual(['No match.']);
  expect(texts([nobody], undefined)).toEqual(['No match.']);
});
