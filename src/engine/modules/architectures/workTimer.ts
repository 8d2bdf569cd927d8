import type { Host } from '../../contract/host.ts';

/** Sets a timer for the end of some work, which takes equally long however fast the agent's clock runs. */
export function afterWork(host: Host, agent: number, timer: number, seconds: number): void {
  host.after(agent, timer, agent < 0 ? seconds : seconds / host.skew[agent]);
}
