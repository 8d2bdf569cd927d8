import { sharedBudget } from '../../../content/examples/teamSettings.ts';
import type { BuiltInLesson } from '../lesson.ts';
import { fromExample, playableExample } from './fromExample.ts';

const singleAgent = { agents: 1, architecture: { id: 'single', budget: 1000, tests: false, tries: 'once' } };
/** Students' marks and the steps' texts depend on this task, whichever one the example opens with. */
export const divisibleTask = { id: 'tasks', arrivals: 'one', steps: 6, difficulty: 0.45, parallelShare: 1 };
const charts = ['environment.allRight', 'environment.tokens'];
const comparisonViews = ['compare', 'stage', 'environment', 'network', 'charts'] as const;
const scaling = { tile: true, from: 1, to: 16, steps: 5, seeds: 36 };
/** The prediction is made beside the first task, which both runs have finished by then. */
const comparison = { charts, scaling, time: 15, pace: 80, duration: 2400, window: 0 };
const growingTeam = playableExample('how-many', {
  label: 'Decentralized',
  pinned: {
    Centralized: { own: ['architecture'], architecture: { id: 'centralized', ...sharedBudget } },
    'Single agent': {
      own: ['architecture', 'architecture.tries'],
      agents: 1,
      architecture: { id: 'single', ...sharedBudget, tries: 'all' },
    },
  },
  views: ['scaling'],
});

export const teams: BuiltInLesson = {
  id: 'more-agents',
  keywords: 'LLM agent teams, scaling, decomposability, coordination overhead, orchestrator, team size',
  lesson: {
    title: 'When do more agents help?',
    goal: 'Name what a team can gain and lose against a single agent, and find how large it should be.',
    minutes: 9,
    notes:
      'No prior knowledge is needed. The agents are a statistical model of LLM agents, fitted to the study in step 3; no LLM runs in the page. Treat each effect as a hypothesis: the model did not predict two later benchmarks.',
    steps: [
      {
        title: 'A task that divides',
        text: 'A task has five independent parts and a sixth that combines them. We give it to an orchestrator with three simulated LLM workers, and to a single agent that makes one pass.',
        ...fromExample('team-designs', {
          changes: { seed: 1, environment: divisibleTask },
          label: 'Team',
          pinned: { 'Single agent': { own: ['architecture', 'architecture.tries'], ...singleAgent } },
          views: comparisonViews,
          controls: ['architecture.overlook'],
          view: comparison,
        }),
        prediction: {
          prompt: 'How does the team compare with the single agent?',
          options: ['More successes, fewer tokens', 'More successes, more tokens', 'No more successes'],
          answer: 1,
          picture: 'compare',
          verdictAt: 1200,
          explanation:
            'The green branch is the team’s gain. We assume that one agent sometimes overlooks a part, and four rarely all miss the same one. How often is fitted to one study.',
        },
        action: {
          label: 'Set “Overlooked subtasks” to 0',
          set: { 'architecture.overlook': 0 },
          from: 2000,
          after: 160,
          outcome: 'Now the gap is within chance, and the team still costs more.',
        },
        notes:
          'In the Environment view, pause and read one task in the Gantt chart: the orchestrator plans, the workers run in parallel, the orchestrator reviews. Ask what would remain of the gain if agents overlooked nothing, then try it: nothing does. Ask whether one pass is a fair rival: with three times the team’s tokens, a single agent could afford fresh passes, which the model treats like colleagues.',
      },
      {
        title: 'A task that does not',
        text: 'The agents are the same, but now each of the six parts needs the result of the one before, as in a plan or a proof. The workers take two parts each, in turn, so the work changes hands twice.',
        ...fromExample('sequential-task', {
          changes: {
            seed: 1,
            agents: 4,
            architecture: { id: 'centralized', budget: 1000, tests: false },
            environment: { difficulty: 0.45, spread: 0.45 },
          },
          label: 'Team',
          pinned: { 'Single agent': { own: ['architecture', 'architecture.tries'], ...singleAgent } },
          views: comparisonViews,
          controls: ['architecture.stateLoss', 'architecture.dividesChains'],
          view: { ...comparison, charts: ['environment.allRight'] },
        }),
        prediction: {
          prompt: 'Who succeeds more often in this model?',
          options: ['Still the team', 'Neither: they tie', 'The single agent'],
          answer: 2,
          picture: 'compare',
          verdictAt: 1200,
          explanation:
            'Both make ordinary mistakes, but “Team” also fails when details are lost at a handoff. That rate is fitted to one planning benchmark.',
        },
        action: {
          label: 'Set “State loss per handoff” to 0',
          set: { 'architecture.stateLoss': 0 },
          from: 2000,
          after: 160,
          outcome: 'With perfect handoffs, most of the gap closes.',
        },
        notes:
          'Many expect a tie, reasoning that extra agents can at worst stand idle. Ask for examples of work that gets worse when it changes hands. Click the bold orange end of the team’s river to replay such a task. Turn off Divide sequential steps: one worker does everything, and no state is lost. Real handoffs vary: sixteen coding agents that shared files solved a 16-step chain in 30 of 30 runs, though eight solved an 8-step chain in none of 10.',
      },
      {
        title: 'What real LLM teams did',
        text: 'Kim et al. measured four designs of real LLM teams against a single agent. The research tasks of “Finance-Agent” divide. In the plans of “PlanCraft”, each step depends on the one before.',
        question: 'architecture?view=benchmarks&only=measured',
        prediction: {
          prompt: 'On which of these two did the teams beat the single agent?',
          options: ['On both', 'Only on Finance-Agent', 'On neither'],
          answer: 1,
          explanation:
            'Every design gained on “Finance-Agent” and lost on “PlanCraft”, as in the last two steps. The tab All studies shows that so large a gain is rare. On coding, authors’ own designs gained, and most others did not.',
        },
        notes:
          'The model of steps 1 and 2 was fitted to these measurements, so its agreement with them is not independent evidence. On two later benchmarks, SWE-bench Verified and Terminal-Bench, real teams showed no clear change. The model misses those by 8.2 points of success, and assuming no change by 3.1. Ask why the two middle columns are mixed, and what a hollow dot can and cannot show.',
      },
      {
        title: 'Growing the team',
        text: 'A divisible task has 12 steps of one second each, and a “Deadline” of 8 seconds. A team shares one token budget and retries while it can. Follow the “Decentralized” team, in which every agent reads every other agent’s messages.',
        ...growingTeam,
        // The example has no single agent, so its texts do not apply.
        playground: growingTeam.playground && { ...growingTeam.playground, example: undefined },
        controls: ['agents', 'environment.deadlineSeconds'],
        prediction: {
          prompt: 'As this team grows from 2 to 24 agents, the share of correct steps…',
          options: ['keeps rising', 'rises, then stays level', 'rises, then falls'],
          answer: 2,
          explanation:
            'The first few agents beat the deadline. After that, the shared budget runs out, because each new agent spends tokens on reading the task and the others’ messages.',
        },
        notes:
          'Raise the deadline to 24 s: the single agent now does about as well as six. What the team bought was time. The centralized team stays within the budget and levels off.',
      },
      {
        title: 'Size the team',
        text: 'An orchestrator must deliver a divisible task of 12 parts within 8 turns of one second each. Set “Agents” so that the team is large enough to finish and small enough to afford.',
        ...fromExample('team-designs', {
          changes: {
            title: 'A centralized team with a deadline',
            seed: 1,
            agents: 2,
            environment: { ...divisibleTask, steps: 12, deadlineSeconds: 8, difficulty: 0.3 },
            architecture: { budget: 30 },
          },
          views: ['stage', 'environment', 'network', 'charts'],
          controls: ['agents'],
          view: { charts, scaling, start: 100, duration: 600, pace: 8, window: 0 },
        }),
        challenge: {
          seconds: 600,
          goals: [
            {
              label: 'Task success rate',
              kind: 'metric',
              id: 'environment.allRight',
              unit: '%',
              atLeast: 45,
            },
            { label: 'Tokens per task', kind: 'metric', id: 'environment.tokens', atMost: 17_500 },
          ],
          hint: 'Count the parts that one worker finishes before the deadline. The last part has to wait for all the others.',
          explanation:
            'The orchestrator and four workers cover the task in time. Further workers add tokens and little else.',
          solution: { set: { agents: 5 } },
        },
        notes:
          'Five or six agents solve it; four are too slow and ten too expensive. Have students estimate the size from the parts left undone before they try.',
      },
    ],
    takeaway:
      'More agents can help when the task divides and one agent would run out of time. Added agents usually cost coordination. Unchecked rewriting loses content, but agents that share files can lose little. Start with the smallest team that covers the work, and measure it against one agent.',
    sources: [
      'Kim et al., Towards a Science of Scaling Agent Systems, arXiv:2512.08296v2.',
      'Destefanis and Aste, arXiv:2608.16801 (coding agents that share files).',
      'Laban, Schnabel and Neville, DELEGATE-52, arXiv:2604.15597 (unchecked rewriting).',
    ],
  },
};
