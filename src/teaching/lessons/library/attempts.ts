import type { BuiltInLesson } from '../lesson.ts';
import { fromExample } from './fromExample.ts';

const views = ['compare', 'stage', 'scaling', 'environment', 'charts'] as const;
/** The prediction is made beside the first task, and some hundred are answered by the verdict. */
const view = { time: 2, pace: 100, window: 0 };
const verdictAt = 1000;

export const attempts: BuiltInLesson = {
  id: 'attempts',
  keywords: 'LLM, samples, majority vote, self-consistency, best of N, pass@k, verifier, cascade, cost',
  lesson: {
    title: 'How many attempts are worth paying for?',
    goal: 'Choose between a vote, a checker, a stronger model and a debate by what each buys for its cost.',
    minutes: 9,
    notes:
      'The agents are simulated, with the accuracy and the errors measured on real LLMs. Prices are assumptions. As a warm-up, ask whether an exam goes better if you sit it 64 times and hand in your most common answers.',
    steps: [
      {
        title: 'Sixty-four voters',
        text: 'One LLM answers 64% of these science questions correctly. We ask it each question 64 times, and take the most common answer.',
        ...fromExample('votes-level-off', {
          changes: { agents: 64 },
          views: views.slice(1),
          view,
          controls: ['environment.preset', 'environment.equalTasks'],
        }),
        prediction: {
          prompt: 'How many questions does a vote of 64 get right?',
          options: ['About 70%', 'About 85%', 'Nearly all'],
          answer: 0,
          picture: 'stage',
          verdictAt,
          explanation:
            'Where the right answer is the model’s most common one, the vote finds it. But on about a quarter of the questions a wrong answer is more common, and more voters only confirm it.',
        },
        notes:
          'Switch on Independent errors: with the same accuracy on every question, the vote approaches 100%. Under Scaling, the real model’s recorded votes are drawn beside the simulated ones.',
      },
      {
        title: 'Finding and choosing',
        text: 'The model stays the same, but now a perfect checker, such as a complete test suite, picks a correct attempt if there is any.',
        ...fromExample('finding-and-choosing', {
          changes: { agents: 64, architecture: { id: 'sampling', strategy: 'checker', sameAnswers: true } },
          label: 'Checker',
          pinned: { Vote: { own: ['architecture.strategy'], architecture: { strategy: 'vote' } } },
          views,
          view,
          controls: ['architecture.testCatches'],
        }),
        prediction: {
          prompt: 'How many questions do 64 attempts solve now?',
          options: ['About 70%', 'About 85%', 'Nearly all'],
          answer: 2,
          picture: 'compare',
          verdictAt,
          explanation:
            'Some attempt is correct on nearly every question, so “Vote” mostly fails by choosing badly. But the checker must be good.',
        },
        action: {
          label: 'Set “Checker detection rate” to 50%',
          set: { 'architecture.testCatches': 0.5 },
          from: 750,
          after: 200,
          outcome: 'A checker that misses half of the mistakes loses most of the gain.',
        },
        notes:
          'On multiple-choice questions many of the finds are lucky guesses, which only a checker that knows the answer could recognize.',
      },
      {
        title: 'Ten cheap or one strong',
        text: 'A cheap model answers 57% of these questions about code correctly, and a strong one 77%. A cheap attempt costs 1 cent, and a strong one 10 cents.',
        ...fromExample('cheap-or-strong', {
          views: views.filter((name) => name !== 'scaling'),
          view,
          controls: ['environment.strongPrice'],
        }),
        prediction: {
          prompt: 'Which is better for 10 cents?',
          options: ['A vote of ten cheap attempts', 'One strong attempt', 'They are about equal'],
          answer: 1,
          picture: 'compare',
          verdictAt,
          explanation:
            '“Strong model” wins. “Cheap vote” solves only about 65%, because voting adds no knowledge. “Cascade” asks the strong model only when two cheap answers differ, and gets most of its gain for about 6 cents.',
        },
        notes:
          'Lower the strong model’s price to 3 cents. The cascade then costs more than asking the strong model at once, and is less accurate.',
      },
      {
        title: 'Debate or vote',
        text: 'When the agents disagree, they read each other’s answers and reply once more. A debate of three thus makes about as many calls as a vote of four. Its replies cost more than attempts do.',
        ...fromExample('debate-or-vote', { views, view, controls: ['architecture.persuasion'] }),
        prediction: {
          prompt: 'Call for call, how does debate compare with a plain vote?',
          options: ['Far better', 'About the same', 'Far worse'],
          answer: 1,
          picture: 'compare',
          verdictAt,
          explanation:
            'The two scores differ by no more than chance. Agents are talked out of right answers almost as easily as into them.',
        },
        notes:
          'The rule is fitted to one-round debates of GPT-3.5, which Evidence lists: in them, one round added only 0.3 to 1.3 points. Raise the persuasiveness of a correct answer to 3 to see what debate would need in order to pay.',
      },
      {
        title: 'Stop paying early',
        text: 'A vote of 32 solves about 90% of these maths problems, for 32 cents each. “Stop at a lead” asks only until one answer is far enough ahead. Set “Strategy” and “Lead to stop at” to meet both goals.',
        ...fromExample('votes-level-off', {
          changes: { agents: 32, environment: { preset: 'aime' } },
          views: ['stage', 'charts', 'environment'],
          controls: ['agents', 'architecture.strategy', 'architecture.lead'],
          view: {
            charts: ['environment.success', 'environment.cost'],
            ranges: { 'environment.success': { y: [75, 100] } },
            start: 100,
            pace: 400,
            duration: 6000,
            window: 0,
          },
        }),
        challenge: {
          seconds: 6000,
          goals: [
            { label: 'Task success', kind: 'metric', id: 'environment.success', unit: '%', atLeast: 86.5 },
            { label: 'Cost per task', kind: 'metric', id: 'environment.cost', unit: '¢', atMost: 5 },
          ],
          hint: 'On most tasks the first few answers already agree. How small can “Lead to stop at” be?',
          explanation: 'Easy tasks get few attempts, and disputed ones many. A checker also works.',
          solution: { set: { 'architecture.strategy': 'lead', 'architecture.lead': 2 } },
        },
        notes:
          'A lead of two solves it with all 32 agents, and a lead of three costs about 7 cents. A plain vote of five is cheap enough but too often wrong.',
      },
    ],
    takeaway:
      'Votes level off early, because tasks differ and a model repeats its mistakes. Stop when one answer leads by a few votes, and spend the rest on a good checker or a stronger model.',
    sources: [
      'Wang et al., Self-consistency, 2022 (voting over answers).',
      'Brown et al., Large language monkeys, arXiv:2407.21787, 2024 (finding against choosing).',
      'Recorded attempts: Best-of-Infinity (GPQA, AIME), CRUXEval, and DyLAN (debates on MMLU).',
    ],
  },
};
