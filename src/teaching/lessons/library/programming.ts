import type { ViewSettings } from '../../../content/schema/document.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { election, paxos } from '../../../programs/sources/consensus.ts';
import { flooding, pushSum } from '../../../programs/sources/dissemination.ts';
import {
  directBroadcast,
  electionWithoutVoteLimit,
  forgetfulPaxos,
  oneSidedAveraging,
  reliableFlooding,
  sharingUcb,
  solitaryUcb,
} from '../../../programs/sources/exercises.ts';
import { programScenario } from '../../../programs/starters.ts';
import type { BuiltInLesson, Stage } from '../lesson.ts';

function stage(scenario: Scenario, view: ViewSettings): Stage {
  const playground = { scenario, commands: [], pinned: [], view: { main: 'code' as const, ...view } };
  return { playground, views: ['network', 'sequence', 'charts', 'code'], controls: [] };
}

const noUpdates = { id: 'facts', limit: 1, updates: false };
const lossyNetwork = { id: 'uniform', meanSeconds: 0.3, loss: 0.2 };

export const programming: BuiltInLesson = {
  id: 'programming',
  keywords:
    'code, programming, exercises, JavaScript, write your own, reliable broadcast, election, Paxos, Maelstrom',
  lesson: {
    title: 'Write your own agents',
    goal: 'Repair six short programs, using the smallest run in which each one fails.',
    minutes: 90,
    notes:
      'Students need basic JavaScript and a keyboard. Their drafts stay in their browser. Passing Check shows that no failure was found, which is not a proof.',
    steps: [
      {
        title: 'Reliable broadcast',
        text: 'Every agent must deliver every update, although the network loses messages. This program does so only with luck. Press Check to find a run that fails, then change the program until Check passes. The API button lists what an agent can do.',
        ...stage(
          programScenario('protocol', flooding, {
            agents: 9,
            topology: { id: 'grid' },
            network: lossyNetwork,
            environment: { id: 'facts', meanSeconds: 5 },
          }),
          { charts: ['environment.spread'], check: { goal: 'broadcast', faults: ['loss'] } },
        ),
        exercise: {
          hint: 'A sender cannot tell that a message was lost, so it must send again. Declare a timer in onTimer and start it with me.after. To know when to stop, let the receiver answer with a second message type.',
          explanation:
            'Repeating a message until it is acknowledged delivers it at least once, and the set of seen ids makes that exactly once.',
          solution: reliableFlooding,
        },
        notes: 'Resending forever also passes. Ask what that costs, which leads to the next exercise.',
      },
      {
        title: 'Broadcast on a budget',
        text: 'This broadcast is reliable, but wasteful now that all 16 agents are linked. The chart shows it sending hundreds of messages. Change it to get one update to everyone with at most 120, then press Check. Messages are still lost, but no agent crashes.',
        ...stage(programScenario('protocol', reliableFlooding, { agents: 16, network: lossyNetwork }), {
          charts: ['world.sent'],
          duration: 6,
          check: { goal: 'broadcast', faults: ['loss'], runs: 100, maxMessages: 120, maxLatency: 3 },
        }),
        exercise: {
          hint: 'The source can reach everyone itself. Who else needs to forward the update?',
          explanation:
            'Flooding costs messages in proportion to the links, and sending from the source only in proportion to the agents. The price is that the update depends on the source staying up.',
          solution: directBroadcast,
        },
        notes:
          'Ask what happens if the source crashes after its first message, and how a tree or gossip would compare.',
      },
      {
        title: 'Averaging',
        text: 'Each agent has a number, me.input. Every agent must report the mean of all inputs with me.estimate, to within 0.1. These agents soon agree, but on the wrong value: the largest error stays far above 0.1. No messages are lost. Repair the program, then press Check.',
        ...stage(programScenario('protocol', oneSidedAveraging, { agents: 8, environment: noUpdates }), {
          charts: ['protocol.largestError'],
          duration: 30,
          pace: 3,
          check: { goal: 'average', faults: [], runs: 50, settleSeconds: 60 },
        }),
        exercise: {
          hint: 'Add up all values before and after one message. To keep the total fixed, a sender must give up what it sends. Try keeping a sum and a weight, and sending half of each.',
          explanation:
            'The mean survives only if every exchange conserves the total. Push-sum conserves a sum and a weight, and their ratio converges to the mean.',
          solution: pushSum,
        },
        notes: 'Collecting every input at every agent also passes. Compare the sizes of the messages.',
      },
      {
        title: 'Leader election',
        text: 'An agent that hears from no leader starts a new term and asks for votes. No term may have two leaders, even when agents crash or the network splits, and any majority must be able to elect one. Most runs go well. Press Check to find one with two leaders, read its log, and repair the program.',
        ...stage(programScenario('protocol', electionWithoutVoteLimit, { environment: noUpdates }), {
          charts: ['protocol.leaderTerm'],
          pace: 0.5,
          check: { goal: 'election', settleSeconds: 15, minorityStaysDown: true },
        }),
        exercise: {
          hint: 'Two majorities always share an agent. What does that agent do in the log? Remember whom you voted for in this term, yourself included, somewhere that survives a crash.',
          explanation:
            'Any two majorities overlap, so one vote per agent and term allows only one winner. The vote must be on disk, or a restart would allow a second.',
          solution: election,
        },
        notes:
          'A vote that is kept in a variable fails only if a voter restarts within one election, which random crashes rarely cause. Ask why Check crashes an agent just after it sends.',
      },
      {
        title: 'Consensus across crashes',
        text: 'This is single-decree Paxos: all agents must decide the same input, even if a minority stays down. It is correct as long as no agent crashes. Press Check to find a run that fails, read its log, and repair the one line that is wrong.',
        ...stage(programScenario('protocol', forgetfulPaxos, { agents: 3, environment: noUpdates }), {
          charts: ['protocol.decided'],
          pace: 0.5,
          check: { goal: 'consensus', minorityStaysDown: true },
        }),
        exercise: {
          hint: 'Select an agent that crashes, and compare its state in the inspector just before the crash and just after the restart. Click a time in the log to go there.',
          explanation:
            'A chosen value is safe because some member of every later majority remembers accepting it. Acceptors must therefore keep their promises and accepted values on disk.',
          solution: paxos,
        },
        notes: 'Ask why the proposer also keeps its ballot on disk, and why the round may be forgotten.',
      },
      {
        title: 'Learning together',
        text: 'Eight agents each choose among the same five options (arms, in the code) for 200 steps, one a second. Regret is the reward that they lose by not always taking the best one.\n\nThese agents never communicate. Make them share what they learn, until Check measures at most 60% of the regret in the chart. Exploring less is not enough.',
        ...stage(
          programScenario('learner', solitaryUcb, {
            agents: 8,
            environment: { id: 'bandit', arms: [[0.3, 0.5, 0.9, 0.4, 0.6]] },
          }),
          {
            charts: ['environment.regret'],
            duration: 200,
            pace: 50,
            check: {
              faults: [],
              runs: 10,
              settleSeconds: 200,
              rotatesArms: true,
              baseline: {
                learner: { id: 'ucb1' },
                metric: 'environment.regret',
                share: 0.6,
                needsMessages: true,
              },
            },
          },
        ),
        exercise: {
          hint: 'A pull tells every agent something about that arm. Pass it on with me.share, and receive it in onShare.',
          explanation:
            'Agents that pool their samples divide the cost of exploring among them, and pay for it in messages.',
          solution: sharingUcb,
        },
        notes:
          'Check moves the best arm in each run. Exploring less also lowers the regret, but passes only with sharing. Ask what it risks, and how little sharing is enough.',
      },
    ],
    takeaway:
      'Distributed programs fail in rare schedules. Testing under random faults finds them, and the smallest failing run explains them.',
    sources: [
      'Kempe, Dobra & Gehrke, Gossip-based computation of aggregate information, FOCS 2003.',
      'Ongaro & Ousterhout, In search of an understandable consensus algorithm, USENIX ATC 2014.',
      'Lamport, Paxos made simple, 2001.',
      'Auer, Cesa-Bianchi & Fischer, Finite-time analysis of the multiarmed bandit problem, Machine Learning 47, 2002.',
    ],
  },
};
