/**
 * `node kernel.js ROW` prints one row. Each row gets its own process, so that none warms up or slows down
 * another. Without an argument it prints the row names as JSON.
 */
import type { Result } from './measure.ts';
import { attemptsTable } from './rows/attempts.ts';
import { eventQueue } from './rows/event-queue.ts';
import { exampleRecordingCost } from './rows/examples.ts';
import { flooding } from './rows/flood.ts';
import { gossipAgainstAgentscript, pushGossip, pushGossipStudy } from './rows/gossip.ts';
import { compareLists } from './rows/lists.ts';
import { engineMemory, longSession, recordingMemory } from './rows/memory.ts';
import { churnCost, pushPull, recordingCost } from './rows/pushPull.ts';
import { tabularQLearning } from './rows/qLearning.ts';
import { firstQuestionCurve, firstQuestionMap, teamRun } from './rows/questions.ts';
import { rankSavings } from './rows/replay.ts';
import { rewind } from './rows/rewind.ts';
import { workflowCurve } from './rows/workflow.ts';
import { processSpeed } from './rows/process.ts';

type Rows = Record<string, () => Result | Result[] | Promise<Result | Result[]>>;

const headline: Rows = {
  'push-loss': () => [0.01, 0.2].map((loss) => pushGossip({ agents: 100_000, loss, crashed: 0 })),
  'push-study': pushGossipStudy,
  'push-crash': () => pushGossip({ agents: 100_000, loss: 0, crashed: 0.01 }),
  'push-pull': pushPull,
  churn: churnCost,
  'q-learning': tabularQLearning,
  recording: recordingCost,
  'recording-memory': recordingMemory,
  curve: firstQuestionCurve,
  attempts: attemptsTable,
  workflow: workflowCurve,
  process: processSpeed,
  replay: rankSavings,
};

const extra: Rows = {
  'examples-recording': exampleRecordingCost,
  'session-memory': longSession,
  rewind,
  'gossip-100k': () => pushGossip({ agents: 100_000, loss: 0, crashed: 0 }),
  'gossip-1m': () => pushGossip({ agents: 1_000_000, loss: 0, crashed: 0 }, 5),
  'gossip-agentscript': gossipAgainstAgentscript,
  flood: () => flooding(0),
  'flood-loss': () => flooding(0.01),
  queue: eventQueue,
  memory: engineMemory,
  team: teamRun,
  map: firstQuestionMap,
  lists: compareLists,
};

const name = process.argv[2];
if (name === undefined)
  console.log(JSON.stringify({ headline: Object.keys(headline), extra: Object.keys(extra) }));
else
  for (const { work, result, target } of [await (headline[name] ?? extra[name])()].flat())
    console.log(`| ${work} | ${result} | ${target} |`);
