import { describe, expect, it } from 'vitest';
import { createCurve, measurementsOf } from '../../../src/analysis/studies/scaling/curve.ts';
import { findGrowthLaw } from '../../../src/analysis/studies/scaling/lawEvidence.ts';
import { explainCurve } from '../../../src/findings/curves/reading.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { demoOf } from '../../helpers/demos.ts';
import { trialCount } from '../../helpers/sample.ts';
import { checkFailedRuns, checkLaw, findObjections } from './claims.ts';
import { openScalingTab, readSentences, type ScalingTab } from './scalingTab.ts';
import { drawTweaks, tweakNamed } from './tweaks.ts';

const TIMEOUT_MS = 240_000;

async function open(document: PlaygroundDocument): Promise<ScalingTab> {
  const tab = await openScalingTab(document);
  if (!tab) throw new Error('the tab has no curve');
  return tab;
}

const alone = (document: PlaygroundDocument): PlaygroundDocument => ({ ...document, pinned: [] });

describe('the Scaling tab after a tweak', { timeout: TIMEOUT_MS }, () => {
  it.each(drawTweaks(1, trialCount(2, 12)))('holds for %s', async (name) => {
    const tab = await openScalingTab(tweakNamed(name));
    expect(tab ? await findObjections(tab) : []).toEqual([]);
  });

  it.each([
    ['scale-free-gossip protocol.fanout=15', 'nlogn'],
    ['raft network.meanSeconds=0.1', 'cubic'],
    ['majority-gossip', 'linear'],
  ] as const)('does not say that %s is %s, and the sweep would object', async (name, law) => {
    const document = name === 'majority-gossip' ? demoOf('protocol', name) : tweakNamed(name);
    const tab = await open(alone(document));
    const [curve] = tab.curves;
    expect(findGrowthLaw(curve, tab.setup.axis.path === 'agents')?.law).not.toBe(law);
    expect(await checkLaw(tab, curve, law)).not.toEqual([]);
  });

  it('does not say that the regret of rare exploration is logarithmic, and the sweep would object', async () => {
    const document = alone(tweakNamed('bandit-strategies Try'));
    const scaling = {
      against: 'learner.rounds',
      from: 250,
      to: 4000,
      steps: 5,
      spacing: 'log',
      seeds: 4,
    } as const;
    const tab = await open({ ...document, view: { ...document.view, scaling } });
    const [curve] = tab.curves;
    expect(findGrowthLaw(curve, false)?.law).not.toBe('log');
    expect(await checkLaw(tab, curve, 'log')).not.toEqual([]);
  });

  it('says only that runs fail where they do, and the sweep would object to more', async () => {
    const tab = await open(tweakNamed('workflow-patterns environment.failureRate=0.46'));
    const [curve] = tab.curves;
    expect(readSentences(tab, curve)).toMatch(/^At \d+ cop(y|ies), \d+% of runs fail or have not ended\.$/);
    expect(curve.points.map(({ n }) => n)).toEqual([1]);
    expect(curve.failing).toHaveLength(4);
    const credulous = { ...curve, ...createCurve('', measurementsOf(curve.samples)) };
    expect(checkFailedRuns(tab, credulous)).toHaveLength(3);
  });

  it.each(['erasure-coding network.loss=0', 'partition network.meanSeconds=1'])(
    'names no mechanism that is absent from %s',
    async (name) => {
      const { setup, curves } = await open(alone(tweakNamed(name)));
      expect(curves[0].shape.trend).toBe('flat');
      expect(explainCurve(setup, curves[0]).found).toBeUndefined();
    },
  );
});
