import { expect, it } from 'vitest';
import { menuOf } from '../../../src/app/playground/controls/store/moduleMenu.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import type { Family } from '../../../src/document/parameters.ts';
import { catalog, demoOf } from '../../helpers/demos.ts';
import { findExample } from './tweaks.ts';

const topicsIn = ({ scenario }: PlaygroundDocument, family: Family) =>
  menuOf(catalog, scenario, family).map(({ label }) => label);

const idsIn = (example: string, family: Family) =>
  menuOf(catalog, findExample(example).document.scenario, family).flatMap(({ modules }) =>
    modules.map(({ id }) => id),
  );

it('lists the topic of the present module first', () => {
  expect(topicsIn(demoOf('protocol', 'pbft'), 'protocol')).toEqual([
    'Byzantine agreement',
    'Consensus',
    'Replication',
  ]);
  expect(topicsIn(demoOf('protocol', 'voter'), 'protocol')[0]).toBe('Opinions');
  expect(topicsIn(demoOf('protocol', 'opinion-dynamics'), 'topology')[0]).toBe('Models of real networks');
  expect(topicsIn(demoOf('protocol', 'raft'), 'network')).toEqual([undefined]);
});

it('lists only the modules that keep the rest of the system', () => {
  expect(topicsIn(demoOf('environment', 'requests'), 'architecture')).toEqual(['Services']);
  expect(topicsIn(demoOf('environment', 'tasks'), 'architecture')).toEqual(['Agent teams']);
  expect(idsIn('design-a-team', 'protocol')).toContain('flooding');
  expect(idsIn('design-a-team', 'protocol')).not.toContain('raft');
  expect(idsIn('design-a-team', 'learner')).toEqual([]);
  expect(idsIn('hidden-picture', 'environment').sort()).toEqual(['dataset', 'hidden-picture', 'quadratics']);
  expect(idsIn('gossip', 'environment').sort()).toEqual(['facts', 'learning-team', 'notebook']);
});

it('lists no protocol, fault or mitigation that could not act', () => {
  expect(idsIn('team-designs', 'protocol')).toEqual(['flooding']);
  expect(idsIn('workflow-patterns', 'faults')).toEqual([]);
  expect(idsIn('raft', 'remedies')).toContain('repeat');
  expect(idsIn('raft', 'remedies')).not.toContain('hedge');
});
