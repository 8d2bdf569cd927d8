import { range } from 'd3';
import type { NetworkFrame } from './frame.ts';

/** The one running agent in the picture's main state, such as Raft's leader, unless there are none or several. */
export function findLeader({ colours: { main, classes }, alive }: NetworkFrame): number | undefined {
  const leaders = range(classes.length).filter((agent) => alive[agent] && classes[agent] === main);
  return leaders.length === 1 ? leaders[0] : undefined;
}
