import type { Example } from './example.ts';
import { gossipAndBroadcastExamples } from './gossipAndBroadcast.ts';
import { raftExamples } from './raft.ts';
import { smallWorldExamples } from './smallWorld.ts';
import { talkExamples } from './talk.ts';

export const communicationExamples: Example[] = [
  ...talkExamples,
  ...gossipAndBroadcastExamples,
  ...smallWorldExamples,
  ...raftExamples,
];
