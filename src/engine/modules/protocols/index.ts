import { family } from '../../contract/entry.ts';
import type { Protocol } from '../../contract/protocol.ts';
import { benOr } from './byzantine/benOr/index.ts';
import { brachaAgreement } from './byzantine/brachaAgreement/index.ts';
import { oralMessages } from './byzantine/oralMessages/index.ts';
import { bracha } from './byzantine/brachaBroadcast/index.ts';
import { broadcast } from './dissemination/broadcast.ts';
import { flooding } from './dissemination/flooding.ts';
import { antiEntropy } from './dissemination/antiEntropy/index.ts';
import { crdt } from './replication/crdt/index.ts';
import { reedFrost } from './epidemics/reedFrost.ts';
import { sir } from './epidemics/sir.ts';
import { sis } from './epidemics/sis.ts';
import { gossip } from './dissemination/gossip/index.ts';
import { basicHotstuff, hotstuff } from './byzantine/hotstuff/index.ts';
import { pbft } from './byzantine/pbft/index.ts';
import { multiPaxos } from './consensus/paxos/index.ts';
import { raft } from './consensus/raft/index.ts';
import { infectAndDie } from './dissemination/infectAndDie.ts';
import { rumour } from './dissemination/rumour/index.ts';
import { spanningTree } from './dissemination/spanningTree/index.ts';
import { linearConsensus } from './aggregation/linearConsensus.ts';
import { majorityDynamics } from './opinions/majorityDynamics.ts';
import { pairwiseAveraging } from './aggregation/pairwiseAveraging.ts';
import { pushSum } from './aggregation/pushSum.ts';
import { voter } from './opinions/voter.ts';
import { twoPhaseCommit } from './consensus/twoPhaseCommit/index.ts';
import { swim } from './membership/swim/index.ts';
import { heartbeat } from './membership/heartbeat/index.ts';
import { phiAccrual } from './membership/phiAccrual/index.ts';
import { partialQuorum } from './replication/partialQuorum/index.ts';
import { primaryBackup } from './replication/primaryBackup/index.ts';
import { plumtree } from './dissemination/plumtree/index.ts';
import { opinionDynamics } from './opinions/opinionDynamics.ts';
import { majorityGossip } from './opinions/majorityGossip.ts';
import { hyparview } from './membership/hyparview/index.ts';

export const protocols = family<Protocol>('protocol', [
  gossip,
  rumour,
  antiEntropy,
  infectAndDie,
  flooding,
  broadcast,
  spanningTree,
  plumtree,
  bracha,
  crdt,
  sir,
  sis,
  reedFrost,
  raft,
  multiPaxos,
  twoPhaseCommit,
  pbft,
  hotstuff,
  basicHotstuff,
  benOr,
  brachaAgreement,
  oralMessages,
  pushSum,
  pairwiseAveraging,
  linearConsensus,
  opinionDynamics,
  voter,
  majorityDynamics,
  majorityGossip,
  swim,
  hyparview,
  phiAccrual,
  heartbeat,
  partialQuorum,
  primaryBackup,
]);
