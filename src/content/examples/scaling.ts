import { formatNumber } from '../../engine/contract/format.ts';
import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { count, findTop, numberOf } from './resultPhrases.ts';

/** Each server has its own queue and crashes alone. The load balancer compares enough of them to keep all busy. */
const monolith = { id: 'monolith', routing: 'shortest', choices: 16 };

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
    answer: {
      source: 'curve',
      state(run, base) {
        if (run.has('world.alive') && run.value('world.alive') === 0)
          return 'Every server is down by the end.';
        const rate = 'environment.throughput';
        const sharesNothing =
          base.setting('architecture.lockShare') === 0 && base.setting('architecture.coherency') === 0;
        const perSecond = (one: Reading): string => formatNumber(Math.round(one.value(rate)));
        const rival = `${perSecond(base)} ${sharesNothing ? 'with nothing shared' : `for “${base.label}”`}`;
        const own = `${numberOf(run, 'agents')} handle${run.setting('agents') === 1 ? 's' : ''} ${perSecond(run)} requests a second, or ${rival}`;
        const top = findTop(run, rate);
        if (!top) return `The servers handle ${perSecond(run)} requests a second, or ${rival}.`;
        if (top.from === top.last) return `Throughput still grows at ${top.last} servers: ${own}.`;
        if (top.to === top.last) return `Throughput levels off by ${count(top.from, 'server')}: ${own}.`;
        const subject = run.setting('architecture.coherency') ? 'With updates, throughput' : 'Throughput';
        return `${subject} peaks ${top.from === top.to ? 'near' : `at ${top.from} to`} ${count(top.to, 'server')}: ${own}.`;
      },
    },
    suggestion: 'raise Servers to 48.',
    action: { set: { agents: 48 } },
    labels: {
      agents: 'Servers',
      'architecture.lockShare': 'Work under the lock',
      'architecture.coherency': 'Cost of an update',
    },
    sliderRanges: {
      agents: [1, 64],
      'architecture.lockShare': [0, 0.5],
      'architecture.coherency': [0, 0.02],
    },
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
      start: 4,
      pace: 0.04,
      duration: 20,
    },
  },
]);
