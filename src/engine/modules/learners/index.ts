import { family } from '../../contract/entry.ts';
import type { Learner } from '../../contract/learner.ts';
import { coopUcb } from './bandits/coopUcb.ts';
import { discountedUcb } from './bandits/discountedUcb.ts';
import { epsilonGreedy } from './bandits/epsilonGreedy.ts';
import { exp3 } from './bandits/exp3.ts';
import { linUcb } from './bandits/linUcb.ts';
import { thompson } from './bandits/thompson.ts';
import { ucb1 } from './bandits/ucb1.ts';
import { coma } from './cooperative/coma/index.ts';
import { hystereticQ } from './cooperative/hystereticQ.ts';
import { jointAction } from './cooperative/jointAction.ts';
import { lenientQ } from './cooperative/lenientQ.ts';
import { policyDistillation } from './cooperative/policyDistillation.ts';
import { qmix } from './cooperative/qmix/index.ts';
import { vdn } from './cooperative/vdn.ts';
import { decentralizedSgd } from './federated/decentralizedSgd/index.ts';
import { fedAvg } from './federated/fedAvg.ts';
import { gossipLearning } from './federated/gossipLearning.ts';
import { parameterServer } from './federated/parameterServer/index.ts';
import { scaffold } from './federated/scaffold.ts';
import { fictitiousPlay } from './games/fictitiousPlay.ts';
import { gradientPlay } from './games/gradientPlay.ts';
import { imitation } from './games/imitation/index.ts';
import { minimaxQ } from './games/minimaxQ.ts';
import { nashQ } from './games/nashQ.ts';
import { replicator } from './games/replicator.ts';
import { wolfPhc } from './games/wolfPhc.ts';
import { actorCritic } from './policyGradient/actorCritic.ts';
import { reinforce } from './policyGradient/reinforce.ts';
import { doubleQ } from './tabular/doubleQ.ts';
import { dynaQ } from './tabular/dynaQ.ts';
import { expectedSarsa } from './tabular/expectedSarsa.ts';
import { linearTd } from './tabular/linearTd.ts';
import { nStepSarsa } from './tabular/nStepSarsa.ts';
import { qLambda } from './tabular/qLambda.ts';
import { qLearning } from './tabular/qLearning.ts';
import { sarsa } from './tabular/sarsa.ts';

export const learners = family<Learner>('learner', [
  epsilonGreedy,
  ucb1,
  discountedUcb,
  linUcb,
  thompson,
  exp3,
  qLearning,
  doubleQ,
  dynaQ,
  nStepSarsa,
  qLambda,
  sarsa,
  expectedSarsa,
  linearTd,
  reinforce,
  actorCritic,
  jointAction,
  hystereticQ,
  lenientQ,
  minimaxQ,
  nashQ,
  gradientPlay,
  wolfPhc,
  replicator,
  imitation,
  fictitiousPlay,
  vdn,
  qmix,
  coma,
  policyDistillation,
  coopUcb,
  fedAvg,
  scaffold,
  parameterServer,
  decentralizedSgd,
  gossipLearning,
]);
