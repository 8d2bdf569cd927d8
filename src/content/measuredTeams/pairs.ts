/** The scores that studies published for one agent and for a team, with the same LLM on the same tasks. */
import groups from './pairs.json' with { type: 'json' };

/** The pairs of one study on one benchmark. `npm run generate -- reference` computes `means.json` and `tasks.json` from them. */
export interface PairGroup {
  study: string;
  kind: string;
  /** The authors propose this team design as their contribution. */
  isOwn: boolean;
  benchmark: string;
  /** Only for the designs that the simulation has, where each pair is one LLM. */
  design?: string;
  agents?: number;
  /** One agent's score and the team's, from 0 to 100, and then the ratio of their costs if it was reported. */
  pairs: readonly (readonly number[])[];
}

export const pairGroups: readonly PairGroup[] = groups;
