import type { BuiltInLesson } from '../lesson.ts';
import { fromExample } from './fromExample.ts';

const views = ['environment', 'charts'] as const;
/** The workload's own measure, in place of the example's. */
const scaling = { tile: true };
/** Unlike the example, these steps retry at once and have no limit on their queues. */
const unprotected = {
  architecture: {
    id: 'microservices',
    services: 3,
    routing: 'shortest',
    failing: 0.05,
    timeoutSeconds: 1.5,
    retries: 3,
  },
};

export const services: BuiltInLesson = {
  id: 'microservices',
  keywords:
    'monolith, microservices, tail latency, queueing, rolling deploy, memory, fault isolation, retry storm, load shedding',
  lesson: {
    title: 'Monolith or microservices?',
    goal: 'Explain when a monolith wins and when microservices do, and keep a chain of services alive under overload.',
    minutes: 10,
    notes:
      'Students should know what a queue and a percentile are. Both designs get the same machines and load balancer, and a crash stops one machine. The model covers queues, network calls, memory, deploys and crashes; it leaves out the organizational reasons to split, such as teams that release independently.',
    steps: [
      {
        title: 'Six machines, two designs',
        text: 'A request takes three stages of work. In the monolith, any machine does all three. As microservices, each stage has two machines of its own. Both designs use the same load balancer.',
        ...fromExample('microservices', {
          label: 'Microservices',
          views: ['compare', ...views],
          controls: ['network.meanSeconds'],
          view: { time: 0.3, pace: 2, charts: ['environment.sojourn'] },
        }),
        prediction: {
          prompt: 'Which has the lower mean latency?',
          options: ['The monolith', 'The microservices', 'Neither: the work is the same'],
          answer: 0,
          picture: 'compare',
          verdictAt: 24,
          explanation:
            'The microservices add network calls, and a request can wait at one service while machines of another stand idle.',
        },
        action: {
          label: 'Cut the network’s “Latency” to 1 ms',
          set: { 'network.meanSeconds': 0.001 },
          from: 20,
          after: 8,
          outcome: 'A gap remains, and that part is queueing.',
        },
        notes: 'Compare one supermarket queue for six tills with a separate queue at each till.',
      },
      {
        title: 'A hot service',
        text: 'The second stage, Inventory, now has four times the work of each of the others. With two machines per service, requests pile up there while other machines are often free.',
        ...fromExample('microservices', {
          changes: {
            environment: { rate: 12, services: [[0.05, 0.2, 0.05]] },
            architecture: { allocation: 'even' },
          },
          label: 'Microservices',
          own: ['architecture'],
          views,
          controls: ['architecture.allocation', 'agents'],
          view: { start: 5, pace: 2, charts: ['environment.sojourn'] },
        }),
        action: {
          label: 'Set “Replica allocation” to “By load”',
          set: { 'architecture.allocation': 'load' },
          from: 20,
          after: 8,
          outcome: 'The hot service gets four of the six machines, and its queue stays short.',
        },
        notes:
          'Let students work out the load: 12 requests a second, 0.2 s each, on two machines is 120%. A monolith needs no such tuning, but it can only add copies of everything, which the next step makes expensive.',
      },
      {
        title: 'Where each design wins',
        text: 'Each of a machine’s four cores needs its own copy of the code: 3.5 GB for the monolith, or 1.5 GB for one service. We vary the number of machines, and their memory from 8 to 16 GB.',
        question: 'services?agents=6&side=three&memory=8&scale=map',
        views: ['map', 'curve', 'run'],
        controls: ['agents', 'architecture.machineMemory'],
        prediction: {
          prompt: 'Where do microservices have fewer failed or late requests?',
          options: ['Everywhere', 'Where memory is short', 'Only where machines are many'],
          answer: 1,
          explanation:
            'With 8 GB, four copies of a service fit but only two of the monolith, so it is overloaded. With 16 GB the monolith wins or ties, because a restart costs it less capacity.',
        },
        notes:
          'Ask which row a small team starts in, and what moves it to another as its code grows. Under All at once, both designs get worse, so a comparison is only fair if they deploy in the same way. Both designs deploy a change every minute.',
      },
      {
        title: 'A bug in optional code',
        text: 'Memory is plentiful again. The third service is optional, like reviews in a shop: a request succeeds without it. But 5% of the calls to it now crash the machine that runs it.',
        question: 'services?agents=6&side=three&bug=0.05',
        views: ['curve'],
        controls: ['agents', 'architecture.crashing'],
        prediction: {
          prompt: 'Which design has more failed or late requests?',
          options: ['The monolith', 'The microservices', 'About the same'],
          answer: 0,
          explanation:
            'A crash stops one machine in both designs. In the monolith, that machine also held required work. As microservices, only the optional service goes down, and requests are answered without it.',
        },
        notes:
          'The microservices do not hide the bug for free: point out the share of requests that are answered without the optional service. Isolation helps only if callers can do without the service that failed.',
      },
      {
        title: 'A two-second spike',
        text: 'Twelve machines carry their load easily. Calls that fail or time out are retried up to three times. At 10 s, traffic rises sixfold for two seconds.',
        ...fromExample('retry-storm', {
          changes: unprotected,
          label: '3 retries',
          pinned: { 'No retries': { own: ['architecture.retries'], architecture: { retries: 0 } } },
          winner: 'No retries',
          views,
          controls: ['environment.spikeFactor'],
          view: { scaling, time: 8, pace: 3, charts: ['environment.availability'] },
        }),
        prediction: {
          prompt: 'When does the system recover?',
          options: ['As soon as the spike ends', 'About ten seconds later', 'Not within this minute'],
          answer: 2,
          explanation:
            'Long queues cause timeouts, timeouts cause retries, and retries keep the queues long. This retry storm outlives its trigger. With “No retries”, the same system recovers.',
        },
        notes:
          'Point at the loop of retries in the picture, and ask where it can be cut. That prepares the challenge.',
      },
      {
        title: 'Survive the spike',
        text: 'Meet both goals when the spike returns. “Retry budget” caps the share of retries, and a queue at its “Queue capacity” refuses calls.',
        ...fromExample('retry-storm', {
          changes: unprotected,
          pinned: {},
          views,
          controls: ['architecture.retries', 'architecture.retryBudget', 'architecture.capacity'],
          view: {
            scaling,
            panel: 'Queues',
            start: 12,
            pace: 3,
            charts: ['environment.availability'],
            window: 0,
          },
        }),
        challenge: {
          seconds: 60,
          goals: [
            { label: 'Availability', kind: 'metric', id: 'environment.availability', unit: '%', atLeast: 87 },
            { label: 'p99 latency', kind: 'metric', id: 'environment.p99', unit: 's', atMost: 1.45 },
          ],
          hint: 'p99 is the latency that 99% of requests beat. A call that waits past its timeout is wasted work. Could it be refused at once?',
          explanation:
            'Short queues refuse the excess before it times out, so no storm starts. Retries still mask ordinary errors.',
          solution: { set: { 'architecture.capacity': 3, 'architecture.retries': 2 } },
        },
        notes:
          'A queue capacity of 3 with two retries solves it; a capacity of 1 refuses too much and 8 is too slow. Turning retries off or setting a 10% retry budget ends the storm but misses the goal for availability.',
      },
    ],
    takeaway:
      'Splitting a service adds network calls and divides spare capacity, which hurts most when the system is small. It pays when a copy of everything no longer fits, or when one part must not take down the rest. If you split, put a limit on every queue and every retry.',
    sources: [
      'Newman, Building Microservices, 2nd edition, 2021.',
      'Nygard, Release It!, 2nd edition, 2018, chapters 4 and 5.',
      'Kleinrock, Queueing Systems, volume 1, 1975.',
    ],
  },
};
