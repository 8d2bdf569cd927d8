import type { Experiment } from '../../types.ts';
import { compressionAndPrivacyCases } from './compressionAndPrivacy.ts';
import { consensusCases } from './consensus.ts';
import { driftCases } from './drift.ts';
import { serverCases } from './servers.ts';

/** Federated learning: consensus, client drift, compression, privacy, robustness and parameter servers. */
export const federatedOwnCases: readonly Experiment[] = [
  ...consensusCases,
  ...driftCases,
  ...compressionAndPrivacyCases,
  ...serverCases,
];
