/**
 * Runs the cases of cases.json on reputation. A case is a reference figure, with its experiment described in the
 * source's own terms.
 */
import { betaReputation, eigenTrust } from '../theory/eigenTrust.ts';
import { numberIn } from '../summary.ts';
import type { Case, Translator } from '../types.ts';

/**
 * The share of global trust that colluders capture. They trust only each other, while honest peers give them
 * a small part of their trust.
 */
function colludersTrustShare({ scenario: fields }: Case): number {
  const n = Number(fields.n);
  const colluders = Number(fields.colluders);
  const leak = Number(fields.honest_trust_leak);
  const honest = n - colluders;
  // The first peers are honest. Each peer divides its trust evenly within a group, without itself.
  const localTrust = (from: number, to: number): number => {
    if (from === to) return 0;
    const isToColluder = to >= honest;
    if (from >= honest) return isToColluder ? 1 / (colluders - 1) : 0;
    return isToColluder ? leak * (1 / colluders) : (1 - leak) * (1 / (honest - 1));
  };
  const peers = Array.from({ length: n }, (_, peer) => peer);
  const local = peers.map((from) => peers.map((to) => localTrust(from, to)));
  const preTrusted = Array.from({ length: numberIn(String(fields.pre_trusted)) }, (_, i) => i);
  return eigenTrust(local, preTrusted, Number(fields.alpha))
    .slice(honest)
    .reduce((sum, trust) => sum + trust, 0);
}

/** Cases on EigenTrust and beta reputations. */
export const trustCases: Translator = (testCase) => {
  const { scenario: fields } = testCase;
  if (fields.local_trust !== undefined)
    return {
      value: eigenTrust(
        fields.local_trust as number[][],
        fields.pre_trusted as number[],
        Number(fields.alpha),
      ),
      reps: 1,
    };
  if (fields.colluders !== undefined && fields.honest_trust_leak !== undefined)
    return { value: colludersTrustShare(testCase), reps: 1 };
  if (/beta reputation/.test(String(fields.model ?? '')))
    return { value: betaReputation(Number(fields.positive), Number(fields.negative)), reps: 1 };
  return null;
};
