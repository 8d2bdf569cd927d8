import { type ReactNode, useEffect, useState } from 'react';
import type { Note } from '../../../engine/contract/frame.ts';
import { type LogLine, programErrorIn, type ProgramFamily } from '../../../engine/contract/program.ts';
import { withAgentNames } from '../../session/agentNames.ts';
import type { LiveSession } from '../../session/liveSession.ts';
import { selectedAgent } from '../../views/drawing/draw/selection.ts';
import { formatClock } from '../../common/format.ts';
import { useController, usePlayground, useSession } from '../context.ts';
import { useCode, useCodeEditor } from './useCodeEditor.ts';

const REFRESH_MS = 250;
const MAX_SHOWN_LINES = 100;
/** Times read as on a short timeline, to the millisecond, however long the run is. */
const CLOCK_SPAN_SECONDS = 1;
/** The kinds of event that come before the lines logged at the same instant. A fact is a new update to spread. */
const CAUSES = ['fact', 'restart', 'inject', 'request'];

/** A line that an agent logged, or an event of the timeline, which has a tone. */
type Entry = Omit<LogLine, 'agent'> & { agent?: number; tone?: string };

function listLostMessages({ data }: LiveSession): Entry[] {
  const { from, to, endedAt, lost } = data.recording.messages;
  const rows = [...lost.keys()]
    .filter((row) => lost[row] && endedAt[row] <= data.time)
    .slice(-MAX_SHOWN_LINES);
  return rows.map((row) => ({
    time: endedAt[row],
    agent: to[row],
    text: `Lost: ${data.messageKind(row).label} from ${data.agentName(from[row])} to ${data.agentName(to[row])}.`,
    tone: 'bad',
  }));
}

/** The run's events up to the playhead, such as crashes and elections. */
function listEvents({ data: { recording, time } }: LiveSession): Note[] {
  // Only a protocol with an onUpdate handler has this metric. To others, the environment's updates mean nothing.
  const handlesUpdates = recording.metrics.some(({ id }) => id === 'protocol.duplicates');
  const listsUpdates = recording.scenario?.environment.id !== 'facts' || handlesUpdates;
  return recording.notes
    .filter((note) => note.time <= time && (listsUpdates || note.kind !== 'fact'))
    .map((note) => ({ ...note, text: withAgentNames(note.text, recording.names) }));
}

/** Merges the lines that the agents have logged with the run's events, in order of time. */
async function readEntries(
  session: LiveSession,
  family: ProgramFamily,
  listsLosses: boolean,
): Promise<Entry[]> {
  // A failed worker is reported in the run's status.
  const lines = (await session.readLog(family).catch(() => null)) ?? [];
  const events = listEvents(session);
  const causes = events.filter(({ kind }) => CAUSES.includes(kind));
  // The editor already shows a program's error.
  const effects = events.filter((note) => !CAUSES.includes(note.kind) && programErrorIn(note) === null);
  const losses = listsLosses ? listLostMessages(session) : [];
  // The sort is stable, so entries at the same time keep this order.
  return [...causes, ...losses, ...lines, ...effects].sort((a, b) => a.time - b.time);
}

/** The log's entries. They are read again when the run has changed, at most once every `REFRESH_MS`. */
function useEntries(): Entry[] {
  const session = useSession();
  const family = useCode('family');
  const { isReplaying } = useCodeEditor();
  const [entries, setEntries] = useState<Entry[]>([]);
  useEffect(() => {
    let isStale = true;
    let isActive = true;
    let timer: ReturnType<typeof setTimeout>;
    async function refresh(): Promise<void> {
      if (isStale) {
        isStale = false;
        const read = await readEntries(session, family, isReplaying);
        if (isActive) setEntries(read);
      }
      if (isActive) timer = setTimeout(refresh, REFRESH_MS);
    }
    const unsubscribe = session.subscribe(() => (isStale = true));
    void refresh();
    return () => {
      isActive = false;
      clearTimeout(timer);
      unsubscribe();
    };
  }, [session, family, isReplaying]);
  return entries;
}

/** What the agents have logged up to the playhead, among the events of the run. A click goes to a line's time. */
export function RunLog(): ReactNode {
  const { clock } = useController();
  const { data } = useSession();
  const agent = selectedAgent(usePlayground('selection'), data.n);
  const showsAllAgents = agent < 0;
  // An event without an agent is shown for every agent.
  const entries = useEntries()
    .filter((entry) => showsAllAgents || (entry.agent ?? agent) === agent)
    .slice(-MAX_SHOWN_LINES);
  function goTo(time: number): void {
    clock.pause();
    void clock.seek(time);
  }
  return (
    <section className="code-log" aria-label="Log">
      <p>
        <b>Log</b>{' '}
        <span className="muted">
          of {showsAllAgents ? 'all agents' : data.agentName(agent)}. Write to it with me.log.
        </span>
      </p>
      <div>
        <ol>
          {entries.map(({ time, agent: author, text, tone }, index) => (
            <li key={index} data-tone={tone}>
              <button type="button" className="link" title="Rewind to here" onClick={() => goTo(time)}>
                {formatClock(time, CLOCK_SPAN_SECONDS)}
              </button>
              <span>{tone === undefined ? `${data.agentName(author ?? 0)}: ${text}` : text}</span>
            </li>
          ))}
        </ol>
      </div>
    </section>
  );
}
