import { expect, it } from 'vitest';
import { study } from '../../../src/node/package/study.ts';
import { typedAxes, typedValues } from '../../../src/node/package/typedValues.ts';
import { smallScenario } from '../../helpers/layers.ts';

it('suggests the path of the id when a module is given by name', () => {
  expect(() => typedValues({}, { topology: 'complete' })).toThrow('use topology.id=complete');
  expect(() => typedValues({}, { 'faults.0': 'crash' })).toThrow('use faults.0.id=crash');
  expect(() => typedAxes({}, {}, { topology: ['ring', 'star'] })).toThrow('use topology.id=ring');
});

const scenario = { ...smallScenario, agents: 20, faults: [{ id: 'crash', law: 'once', lastsSeconds: 0 }] };

it('refuses a fault or mitigation that is addressed by its id instead of its position', () => {
  expect(() => typedValues(scenario, { 'faults.crash.many': 3 })).toThrow('as in faults.0.many');
  expect(() => typedAxes(scenario, {}, { 'remedies.hedge.x': [1, 2] })).toThrow('as in remedies.0.x');
});

it('reads a percentage for a share or a probability, and for nothing else', () => {
  const given = {
    'faults.0.many': '10%',
    'network.loss': '0.7 %',
    'faults.0.named': '5%',
    'faults.0.atSeconds': '5%',
  };
  expect(typedValues(scenario, given)).toEqual({ ...given, 'faults.0.many': 0.1, 'network.loss': 0.007 });
  expect(typedValues(scenario, { 'network.loss': '100%' })).toEqual({ 'network.loss': 1 });
});

it('refuses 100% where 1 would mean one agent', () => {
  expect(() => typedValues(scenario, { 'faults.0.many': '100%' })).toThrow('expected a share below 100%');
});

const sweep = (values: (string | number)[]) =>
  study({
    scenario,
    vary: { 'faults.0.many': values },
    measure: ['alive'],
    seconds: 3,
    seeds: 1,
    threads: 0,
  });

it('sweeps percentages', async () => {
  const { rows, warnings } = await sweep(['25%', '50%']);
  expect(rows.map(({ measures }) => measures.alive)).toEqual([15, 10]);
  expect(warnings).toBeUndefined();
});

it('refuses a count of agents among shares', async () => {
  await expect(sweep([0.25, 0.5, 0.75, 1])).rejects.toThrow('expected numbers of agents throughout');
  expect((await sweep([0, 1, 2])).warnings).toBeUndefined();
});
