import type { AgentAction } from '../../../contract/action.ts';
import type { Host } from '../../../contract/host.ts';
import { TIME_OUT } from '../shared/timeOutAction.ts';
import { beginSuspicion, type DetectorStats } from './detectorStats.ts';

interface Monitors extends DetectorStats {
  lastHeartbeatAt: Float64Array;
  suspects: Uint8Array;
}

/** A monitored peer, and its index in the arrays of `Monitors`. */
interface Monitored {
  peer: number;
  link: number;
}

/** "Time out now" for a heartbeat detector. The peer's next heartbeat ends the suspicion as usual. */
export function suspectAction<S extends Monitors>(
  listMonitored: (state: S, host: Host, agent: number) => Monitored[],
): AgentAction<S> {
  const listTrusted = (state: S, host: Host, agent: number): Monitored[] =>
    listMonitored(state, host, agent).filter(({ link }) => !state.suspects[link]);
  return {
    ...TIME_OUT,
    help: 'It suspects the peer whose last heartbeat is the oldest.',
    isAvailable: (state, host, _values, agent) => listTrusted(state, host, agent).length > 0,
    apply(state, host, _values, agent) {
      const { lastHeartbeatAt } = state;
      const { peer, link } = listTrusted(state, host, agent).reduce((oldest, other) =>
        lastHeartbeatAt[other.link] < lastHeartbeatAt[oldest.link] ? other : oldest,
      );
      state.suspects[link] = 1;
      beginSuspicion(state, host, agent, peer);
    },
  };
}
