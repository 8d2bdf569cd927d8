/** Keeps the bars of Each agent up to date with the runs on screen. */
import { MAX_AGENTS_WITH_HISTORY } from '../../../../engine/contract/session.ts';
import { delay } from '../../../common/delay.ts';
import type { LiveSession } from '../../../session/liveSession.ts';
import {
  choosePeriod,
  hasAllMessages,
  readMeans,
  readMessageRates,
  readPresentValues,
} from './agentMeans.ts';
import type { AgentValue } from './agentValues.ts';

/** The pause between two readings of runs that are playing. */
const PAUSE_MS = 100;
/** Sorting and drawing take time in proportion to the agents, so a crowd is read less often. */
const PAUSE_MS_PER_AGENT = 0.003;

export interface AgentQuery {
  /** By run. A run that is not shown, or has not opened yet, has no session. */
  sessions: readonly (LiveSession | undefined)[];
  value: AgentValue;
  /** The period of a recent mean. For messages, a reading may take a longer one. */
  seconds: number;
}

export interface AgentReading extends Omit<AgentQuery, 'sessions'> {
  /** False if a run lacks the history for a recent mean. All runs then give present values, or totals of messages. */
  isRecent: boolean;
  /** The period reaches back to the start of the runs. */
  isSinceStart: boolean;
  runs: { run: number; session: LiveSession; values: Float32Array }[];
}

const startOfPeriod = ({ data }: LiveSession, seconds: number): number => Math.max(0, data.time - seconds);

function hasHistory(session: LiveSession, value: AgentValue, seconds: number): boolean {
  if (session.data.n > MAX_AGENTS_WITH_HISTORY) return false;
  return 'channel' in value || hasAllMessages(session.data, startOfPeriod(session, seconds));
}

async function readRun(
  session: LiveSession,
  { value, seconds, isRecent }: Pick<AgentReading, 'value' | 'seconds' | 'isRecent'>,
): Promise<Float32Array | null> {
  const { data } = session;
  const from = startOfPeriod(session, seconds);
  if ('channel' in value) return isRecent ? readMeans(data, value, from) : readPresentValues(data, value);
  // A run that has been closed has no counts, and one whose worker has failed reports that itself.
  return isRecent
    ? readMessageRates(data, value.count, from)
    : session.countMessages(value.count).catch(() => null);
}

/** Reports a reading at once, and again whenever a run has moved, until the returned function is called. */
export function watchAgents(query: AgentQuery, report: (reading: AgentReading) => void): () => void {
  const shown = query.sessions.flatMap((session, run) => (session ? { run, session } : []));
  const pauseMs = shown.reduce((ms, { session }) => ms + PAUSE_MS_PER_AGENT * session.data.n, PAUSE_MS);
  const state = {
    seconds: query.seconds,
    isRecent: true,
    isStale: false,
    isReading: false,
    isStopped: false,
  };

  async function read(): Promise<void> {
    const { value } = query;
    const data = shown.map(({ session }) => session.data);
    if ('count' in value) state.seconds = choosePeriod(data, query.seconds, state.seconds);
    const { seconds } = state;
    // It stays false, because a run at the edge of having its history would otherwise flip between rates and totals.
    state.isRecent &&= shown.every(({ session }) => hasHistory(session, value, seconds));
    const { isRecent } = state;
    const all = await Promise.all(shown.map(({ session }) => readRun(session, { value, seconds, isRecent })));
    const runs = all.flatMap((values, i) => (values ? { ...shown[i], values } : []));
    const isSinceStart = data.every(({ time }) => time <= seconds);
    if (!state.isStopped) report({ value, seconds, isRecent, isSinceStart, runs });
  }

  async function refresh(): Promise<void> {
    state.isStale = true;
    if (state.isReading) return;
    state.isReading = true;
    while (state.isStale && !state.isStopped) {
      state.isStale = false;
      await read();
      await delay(pauseMs);
    }
    state.isReading = false;
  }

  const subscriptions = shown.map(({ session }) => session.subscribe(() => void refresh()));
  void refresh();
  return () => {
    state.isStopped = true;
    for (const unsubscribe of subscriptions) unsubscribe();
  };
}
