import { teams } from '../teams.ts';
import { buildClass, reuse } from './buildClass.ts';

export const moreAgentsClass = buildClass({
  id: 'class-1',
  keywords: 'LLM agent teams, team size, single agent, handoffs, token cost',
  goal: 'Test the claim that more agents get more done. You will tell which tasks divide, price a team, and check a model against measurements.',
  preparation:
    'Students need no prior knowledge. The agents are a statistical model of LLM agents, and no LLM runs in the page.',
  claim: {
    words: 'More agents get more done',
    text: 'If one AI agent can do a job, a team of them should do it better: they split the work, and they catch each other’s mistakes.',
    notes:
      'Write the vote on the board. Ask for one group project that went better than working alone, and one that went worse. Keep both for the verdict.',
  },
  demonstrations: [
    {
      id: 'divides',
      minutes: 10,
      ...reuse(teams, 1, {
        text: 'Start with the best case for a team: a task of five independent parts, and a sixth that combines them. An orchestrator and its three workers compete against a single agent. Both pay for their work in tokens.',
        prediction: {
          // The result of the first task would give the answer away.
          picture: 'network',
          explanation:
            '“Team” solves about 64% of the tasks against 42%, for 1.6 times the tokens. The model assumes that one agent sometimes overlooks a part, and that four rarely all miss the same one.',
        },
        notes:
          'Many expect that splitting the work also saves tokens, but every worker must be briefed. Before the action, ask what would remain of the gain if agents overlooked nothing. One point for the claim, and it rests on one assumption.',
      }),
    },
    {
      id: 'chain',
      minutes: 10,
      ...reuse(teams, 2, {
        title: 'A chain of parts',
        prediction: {
          picture: 'network',
          explanation:
            '“Single agent” solves about 61% against 28%. Nothing can run in parallel, and “Team” also fails when details are lost at a handoff.',
        },
        notes:
          'Many expect a tie, because extra agents can at worst stand idle. Ask for work that gets worse when it changes hands. The agents are the same as before, so the task decided who wins.',
      }),
    },
    {
      id: 'measured',
      minutes: 8,
      ...reuse(teams, 3, {
        text: 'So far this was a model. Kim et al. measured four designs of real LLM teams against a single agent. “Finance-Agent” asks for research on companies. “PlanCraft” asks for a plan to craft an item in a game.',
        prediction: {
          options: ['On both', 'Only on Finance-Agent', 'Only on PlanCraft', 'On neither'],
          explanation:
            'Research divides, and every design gained. A plan is a chain, and every design lost. The tab All studies shows that so large a gain is rare.',
        },
        notes:
          'Let students decide which task divides. Then open All studies. Our model was fitted to these measurements, so its agreement with them is no evidence, and it did not predict two later benchmarks.',
      }),
    },
    {
      id: 'growing',
      minutes: 12,
      ...reuse(teams, 4, {
        text: 'If the task divides, are more agents always better? This one has 12 steps of a second each, and a “Deadline” of 8 seconds. The team shares one token budget. In the “Decentralized” team, every agent reads all messages.',
        prediction: { prompt: 'As that team grows from 2 to 24 agents, its share of correct steps…' },
        action: {
          label: 'Extend the “Deadline” to 24 s',
          set: { 'environment.deadlineSeconds': 24 },
          outcome: 'Now “Single agent” does about as well as six. The team had bought only time.',
        },
        notes:
          'Have students sketch the curve first. Most let it level off, as the centralized team’s does, which stays within the budget. Before the action, ask why one agent fails: it cannot take 12 steps in 8 seconds.',
      }),
    },
  ],
  verdict: {
    options: [
      'More agents always help, although each one costs more',
      'More agents help up to a point, if the task divides',
      'More agents help up to a point, whatever the task may be',
      'More agents never beat a single agent of the same model',
    ],
    answer: 1,
    explanation:
      'The team won on independent parts and lost on a chain, in the model and in the measurements. Even on a task that divides, its gain ended once it met the deadline, while its cost kept growing.',
    notes: 'Compare with the first vote. Return to the two group projects, and ask which of them divided.',
  },
  homework: [
    {
      id: 'size',
      ...reuse(teams, 5),
      explain: 'If the deadline were twice as long, which team would you choose, and why?',
      modelAnswer: 'A smaller one. Each worker then finishes more parts in time, and each costs tokens.',
    },
  ],
  modelAnswer:
    'More agents get more done if the task divides, and only until they cover it in time. On the chain of parts, one agent beat the team.',
  takeaway:
    'More agents help when the task divides and one agent would run out of time. They cost tokens, and handoffs can lose work. Start with the smallest team that covers the task, and measure it against one agent.',
  sources: ['Kim et al., Towards a Science of Scaling Agent Systems, arXiv:2512.08296v2.'],
});
