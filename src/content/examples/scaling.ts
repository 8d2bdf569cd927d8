import { formatNumber } from '../../engine/contract/format.ts';
import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { count, numberOf } from './resultPhrases.ts';

/** Each server has its own queue and crashes alone. The load balancer compares enough of them to keep all busy. */
const monolith = { id: 'monolith', routing: 'shortest', choices: 16 };

const THROUGHPUT = 'environment.throughput';

function describeSharing({ setting }: Reading): string {
  const hasLock = setting('architecture.lockShare') !== 0;
  if (setting('architecture.coherency') === 0) return hasLock ? 'a lock' : 'nothing shared';
  return hasLock ? 'a lock and updates' : 'updates';
}

function compareThroughput(run: Reading, base: Reading): string {
  const [own, best] = [run, base].map((one) => Math.round(one.value(THROUGHPUT)));
  if (own + best === 0) return 'The servers answer no requests.';
  // Outside the curve's experiment, some may have crashed.
  const servers = run.curve ? count(numberOf(run, 'agents'), 'server') : 'The servers';
  const facts = `${servers} ${servers === '1 server' ? 'handles' : 'handle'} ${count(best, 'request')} a second with ${describeSharing(base)}`;
  if (describeSharing(run) === describeSharing(base) && own === best) return `${facts}.`;
  return `${facts}, ${own < 0.75 * best ? 'but only' : 'and'} ${formatNumber(own)} with ${describeSharing(run)}.`;
}

export const scalingExamples: Example[] = defineExamples([
  {
    id: 'how-far',
    listing: { chapter: 'architecture', card: 1, lesson: 'scaling' },
    title: 'How far does it scale?',
    question: 'How far does it scale?',
    description:
      'Servers take turns at a shared lock. In one design, its holder must also update every other server.',
    summary:
      'More servers add throughput until they queue for a shared lock, and lose it if the lock holder must update every other server.',
    answer: { source: 'point', state: compareThroughput },
    suggestion: 'raise Servers to 48.',
    action: { set: { agents: 48 } },
    labels: {
      agents: 'Servers',
      'architecture.lockShare': 'Work under the lock',
      'architecture.coherency': 'Cost of an update',
    },
    sliderStops: {
      agents: [1, 2, 4, 6, 8, 12, 16, 24, 32, 48, 64],
      'architecture.lockShare': [0.02, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5],
      'architecture.coherency': [0.001, 0.003, 0.005, 0.01, 0.015, 0.02],
    },
    curveRanges: { throughput: [0, 250] },
    nameRun(setting) {
      const hasLock = setting('architecture.lockShare') !== 0;
      if (setting('architecture.coherency') === 0) return hasLock ? 'Shared lock' : 'Nothing shared';
      return hasLock ? 'Lock and updates' : 'Updates only';
    },
    runNotes: {
      'Lock and updates': 'each server slows all the others',
      'Nothing shared': 'no server waits for another',
      'Shared lock': 'servers queue for the lock',
    },
    slidersReplayFrom: 0,
    keywords: 'Amdahl, Universal Scalability Law, USL, contention, coherency, plateau, peak, speed-up',
    scenario: {
      agents: 16,
      network: { id: 'constant', meanSeconds: 0.001 },
      environment: { id: 'requests', arrivals: 'closed', users: 256, thinkSeconds: 0.001, services: [[0.1]] },
      architecture: { ...monolith, lockShare: 0.1, coherency: 0.003 },
    },
    label: 'Lock and updates',
    pinned: {
      'Nothing shared': { architecture: { ...monolith, lockShare: 0, coherency: 0 } },
      'Shared lock': { architecture: { ...monolith, lockShare: 0.1, coherency: 0 } },
    },
    view: {
      main: 'compare',
      compared: 'environment',
      panel: 'Workers',
      scaling: { from: 1, to: 48, steps: 8, breakdown: 'none' },
      charts: ['environment.throughput'],
      controls: ['agents', 'architecture.lockShare', 'architecture.coherency'],
      window: 0,
      start: 3,
      pace: 0.04,
      duration: 20,
    },
  },
]);
