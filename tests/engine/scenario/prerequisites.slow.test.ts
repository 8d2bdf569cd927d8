import { describe, expect, it } from 'vitest';
import { catalog, findInCatalog } from '../../../src/engine/catalog.ts';
import type { Choice, Scenario, SeveralFamily } from '../../../src/engine/contract/scenario.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import { effectiveBehaviours, unmetPrerequisite } from '../../../src/engine/contract/prerequisites.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { completeScenario } from '../../../src/engine/scenario/parse.ts';
import { sampled } from '../../helpers/sample.ts';

const requests = { id: 'requests', rate: 10, deadlineSeconds: 2 };
const tasks = { id: 'tasks', arrivals: 'one', steps: 6, atOnce: 10, work: 2 };
const dataset = { id: 'quadratics' };
/** A delay of a few latencies matters only if that is long compared with the work. */
const slowNetwork = { id: 'exponential', meanSeconds: 0.2 };

/** One system of each kind, and the simulated seconds for which it runs. */
const workloads: Record<string, [seconds: number, settings: Partial<Scenario>]> = {
  gossip: [20, { protocol: { id: 'gossip' }, environment: { id: 'facts', meanSeconds: 1 } }],
  'asynchronous gossip': [
    20,
    { protocol: { id: 'gossip', timing: 'poisson' }, environment: { id: 'facts', meanSeconds: 1 } },
  ],
  averaging: [20, { protocol: { id: 'push-sum' } }],
  'failure detection': [20, { protocol: { id: 'heartbeat' } }],
  consensus: [3, { protocol: { id: 'raft' }, environment: { id: 'records', rate: 10 } }],
  'Byzantine consensus': [
    2,
    { agents: 7, protocol: { id: 'pbft' }, environment: { id: 'records', rate: 10 } },
  ],
  'independent learning': [20, { environment: { id: 'bandit' }, learner: { id: 'ucb1' } }],
  'shared learning': [
    10,
    { environment: { id: 'bandit' }, learner: { id: 'ucb1', shares: 'experience' }, network: slowNetwork },
  ],
  'federated learning': [20, { environment: dataset, learner: { id: 'fedavg' }, network: slowNetwork }],
  // Skew acts on its timeouts, which must therefore expire within the run.
  'a parameter server': [
    5,
    { environment: dataset, learner: { id: 'parameter-server', patienceSeconds: 1 } },
  ],
  'a team': [200, { environment: tasks, architecture: { id: 'centralized' } }],
  'a monolith': [20, { environment: requests, architecture: { id: 'monolith' } }],
  microservices: [20, { environment: requests, architecture: { id: 'microservices' } }],
  'microservices with timeouts': [
    20,
    { environment: requests, architecture: { id: 'microservices', timeoutSeconds: 1 } },
  ],
  triage: [20_000, { environment: { id: 'triage' } }],
  'triage with second opinions': [
    20_000,
    { environment: { id: 'triage', readers: 3 }, network: { ...slowNetwork, meanSeconds: 10 } },
  ],
  'fraud review': [60, { environment: { id: 'fraud-review' } }],
  moderation: [60, { environment: { id: 'moderation' } }],
  analysts: [60, { environment: { id: 'analysts' } }],
  'a job shop': [100, { environment: { id: 'job-shop' }, network: slowNetwork }],
};

const base = {
  version: 1,
  seed: 1,
  agents: 8,
  topology: { id: 'ring', eachSide: 1 },
  network: { id: 'exponential', meanSeconds: 0.01 },
  protocol: { id: 'flooding' },
  environment: { id: 'facts' },
} as Scenario;

/** Faults are permanent, because the end of a hang is a restart, which has an effect of its own. */
const permanent = { law: 'once', lastsSeconds: 0 };

function createFault(id: string, seconds: number): Choice {
  const settings: Record<string, object> = {
    crash: {
      law: 'regular',
      atSeconds: seconds / 20,
      betweenSeconds: seconds / 5,
      lastsSeconds: seconds / 7,
      many: 3,
    },
    // Two gaps would split the ring, which lowers every load.
    'single crash': { id: 'crash', ...permanent, atSeconds: seconds / 20, who: 'named', named: '3' },
    cascade: { spare: 0, shiftSeconds: seconds / 100 },
    slow: { ...permanent, who: 'first', many: 0.5 },
    hang: { ...permanent, who: 'first', many: 0.5 },
    garbled: { ...permanent, many: 1000, bitErrors: 0.0005 },
    // Long messages never get through at the higher rate.
    'rarely garbled': { id: 'garbled', ...permanent, many: 1000, bitErrors: 0.00005 },
    partition: { ...permanent, how: 'named', named: '0, 1' },
    skew: { spread: 0.5 },
    byzantine: { liars: 3, who: 'first', behaviour: 'lying' },
  };
  return { id, ...(settings[id] ?? permanent) };
}

/** The faults that a module can respond to, and settings under which it has to act in a short run. */
const triggers: Record<string, [faults: (string | undefined)[], settings?: object]> = {
  cascade: [['single crash']],
  skew: [[undefined, 'partition', 'loss']],
  repeat: [['loss']],
  parity: [['loss']],
  checksum: [['garbled', 'rarely garbled']],
  correct: [['garbled']],
  copies: [['crash']],
  checkpoints: [['crash']],
  hedge: [['slow'], { patience: 'fixed' }],
  patience: [['crash']],
  breaker: [['loss', 'crash'], { opensAt: 0.05, slowCallSeconds: 0.3 }],
  shed: [['hang'], { places: 1 }],
  heal: [['crash'], { noticeSeconds: 0 }],
  quarantine: [['hang', 'byzantine', 'loss'], { below: 0.95 }],
};

/** The system's own metrics. Those of the kernel and the mitigations would change even without an effect. */
function outcome(scenario: Scenario, seconds: number): [string, number][] {
  const world = openWorld(scenario, [], { checks: false });
  world.advance(seconds);
  return Object.entries(metricValues(world)).filter(([id]) => !/^(world|faults|remedies)\./.test(id));
}

const differ = (a: unknown, b: unknown): boolean => JSON.stringify(a) !== JSON.stringify(b);

describe.each(sampled(Object.entries(workloads), ([name]) => name, 3))(
  'in %s',
  (_name, [seconds, settings]) => {
    const scenario = { ...base, ...settings };

    it.each<SeveralFamily>(['faults', 'remedies'])(
      'each of the %s has an effect, or a reason and a warning',
      (family) => {
        const mismatches = [...catalog[family].keys()].flatMap((id) => {
          const [faultIds, tuning] = triggers[id] ?? [[undefined]];
          const choice = family === 'faults' ? createFault(id, seconds) : { id, ...tuning };
          if (id === 'byzantine')
            choice.behaviour = effectiveBehaviours(findInCatalog, scenario)[0] ?? 'silent';
          const reason = unmetPrerequisite(findInCatalog, scenario, family, id);
          expect(
            unmetPrerequisite(findInCatalog, completeScenario(scenario), family, id),
            `${id} with defaults`,
          ).toBe(reason);
          if (reason !== null)
            expect(openWorld({ ...scenario, [family]: [choice] }).warnings.join()).toContain(`it ${reason}.`);
          const hasEffect = faultIds.some((faultId) => {
            const faults = faultId ? [createFault(faultId, seconds)] : [];
            const added =
              family === 'faults' ? { faults: [...faults, choice] } : { faults, remedies: [choice] };
            return differ(
              outcome({ ...scenario, faults }, seconds),
              outcome({ ...scenario, ...added }, seconds),
            );
          });
          return hasEffect === (reason === null) ? [] : [`${id}: ${reason ?? 'no effect'}`];
        });
        expect(mismatches, mismatches.join()).toEqual([]);
      },
    );

    it('a Byzantine behaviour without an effect gets a warning', () => {
      for (const behaviour of ['lying', 'silent']) {
        const { warnings } = openWorld({ ...scenario, faults: [{ id: 'byzantine', behaviour }] });
        expect(/Byzantine agents.*no effect/.test(warnings.join())).toBe(
          !effectiveBehaviours(findInCatalog, scenario).includes(behaviour),
        );
      }
    });

    it('exactly the listed Byzantine behaviours have an effect', () => {
      const honest = outcome(scenario, seconds);
      const effective = ['equivocating', 'lying', 'silent', 'delaying'].filter((behaviour) =>
        differ(
          honest,
          outcome({ ...scenario, faults: [{ ...createFault('byzantine', seconds), behaviour }] }, seconds),
        ),
      );
      expect(effective, effective.join()).toEqual(effectiveBehaviours(findInCatalog, scenario));
    });
  },
);
