// Draws the race between the election timers that decides who stands first in a term: a bar per server, and
// a line where the shortest ends. No server reads what is recorded here.

import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { isVoter, latestConfiguration } from './log.ts';
import type { Values } from './params.ts';
import { LEADER, type Server, type State, type TimerRace } from './state.ts';

/** More bars would be too low for their texts. */
const MAX_SERVERS = 9;
/** The height of a bar, as a share of its row. */
const BAR_HEIGHT = 0.88;
const MIN_WIDTH = 215;

const WINNER: SceneStyle = { label: '', colour: 'ink' };
const OTHER: SceneStyle = { label: '', colour: 'paleBlue' };

const mayStand = ({ role, log }: Server, agent: number): boolean =>
  role !== LEADER && isVoter(latestConfiguration(log), agent);

/** The timers of the servers that may stand, measured from the start of the earliest. */
function readRace({ servers }: State, { alive, skew }: Host, term: number): TimerRace {
  const running = [...servers.keys()].filter((agent) => alive[agent] && mayStand(servers[agent], agent));
  const start = Math.min(...running.map((agent) => servers[agent].electionTimerSetAt));
  const timers = running.map((agent) => {
    const { electionTimerSetAt, electionTimeout } = servers[agent];
    return { agent, seconds: electionTimerSetAt - start + electionTimeout * skew[agent] };
  });
  return { term, timers };
}

/** Call it when a server's timer expires, before the timer is reset. Only the first timeout of a term counts. */
export function recordRace(state: State, host: Host, agent: number): void {
  if (!host.log || host.n > MAX_SERVERS) return;
  const term = state.servers[agent].currentTerm + 1;
  if (term > (state.race?.term ?? 0)) state.race = readRace(state, host, term);
}

/** The latest race. Until a timer has expired, it is the one for term 1, unless the run starts with a leader. */
function findRace(state: State, host: Host): TimerRace | null {
  const isBeforeFirstTerm = state.servers.every(({ currentTerm }) => currentTerm === 0);
  return state.race ?? (isBeforeFirstTerm ? readRace(state, host, 1) : null);
}

function createBar({ servers }: State, term: number, agent: number, seconds: number): PlotPoint {
  const hasWon = servers[agent].role === LEADER && servers[agent].currentTerm === term;
  const name = hasWon ? 'Leader' : `Agent ${agent}`;
  const text = `${name}: ${Math.round(1000 * seconds)} ms`;
  return {
    name: text,
    at: [seconds / 2, servers.length - agent - 0.5],
    style: hasWon ? WINNER : OTHER,
    text,
    size: 'tile',
    room: [seconds, BAR_HEIGHT],
    agent,
  };
}

/** None with pre-vote, where a timeout need not start a term. */
export function raceScenes(state: State, host: Host, { preVote }: Values): PlotScene[] {
  const race = host.n <= MAX_SERVERS && !preVote ? findRace(state, host) : null;
  if (!race || race.timers.length === 0) return [];
  const durations = race.timers.map(({ seconds }) => seconds);
  const shortest = Math.min(...durations);
  const finishLine: PlotLine = { positions: [0, host.n].map((y) => [shortest, y]), style: WINNER };
  return [
    {
      kind: 'plot',
      label: `Election timers for term ${race.term}`,
      caption: 'the first to expire asks for votes',
      main: true,
      yields: true,
      minWidth: MIN_WIDTH,
      x: { range: [0, Math.max(...durations)] },
      y: { range: [0, host.n] },
      lines: [finishLine],
      points: race.timers.map(({ agent, seconds }) => createBar(state, race.term, agent, seconds)),
    },
  ];
}
