import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import {
  useController,
  useFailures,
  useOptionalSession,
  usePlayground,
  useSessionValue,
} from '../context.ts';
import { findAction } from '../../../document/settle.ts';
import { followsSwitch } from '../../../document/switches.ts';
import { CauseNote } from './CauseNote.tsx';
import { describeBefore } from './paneFigure.ts';
import './tally.css';

/** Seconds of playback by which a run may trail the clock, as it does just after a swap, and still give its figure. */
const MAX_LAG = 0.5;

/** The large figure of an example that counts agents, read from the same update as the picture. */
export function Tally(): ReactNode {
  const session = useOptionalSession();
  const document = usePlayground('document');
  const { display, commands } = document;
  const tally = display?.tally;
  // A switch that has made the agents start again, which would otherwise look like its effect.
  const applied = commands.slice(0, usePlayground('appliedCommands'));
  const latest = applied.findLast((one, at) => followsSwitch(display, applied[at + 1] ?? one, one));
  const cause = display?.obstacles?.find(({ path }) => path === latest?.path);
  const read = (metric = ''): number => session?.data.metricAt(metric, session.data.time) ?? NaN;
  const score = useSessionValue(() => Math.round(read(tally?.score)));
  const figure = useSessionValue(() => {
    const counts = [tally?.count, tally?.of].map(read);
    return counts.every(Number.isFinite) ? counts.join(' of ') : '–';
  });
  const isBehind = useStore(
    useController().clock.status,
    ({ caughtUp, time, pace, speed }) => caughtUp !== null && (1 - caughtUp) * time > MAX_LAG * pace * speed,
  );
  const isEmpty = useSessionValue(() => read(tally?.of) === 0);
  const failureOf = useFailures();
  if (!tally) return null;
  if (isEmpty && !isBehind)
    return (
      <p className="playground-tally">
        <strong>–</strong> No honest agent is running
        <CauseNote run={0} />
      </p>
    );
  const describe = (metric: string) => session?.data.recording.metrics.find(({ id }) => id === metric);
  // A count without words of its own is only a tooltip.
  const help = tally.text
    ? describe(tally.of)?.help
    : `${describe(tally.count)?.label}: ${isBehind ? '–' : figure}`;
  const failed = failureOf && applied.filter(failureOf);
  const action =
    applied.length > 0
      ? findAction(document, applied[applied.length - 1].time, failed, [document])
      : undefined;
  const scoreAt = (time: number): number => session?.data.metricAt(tally.score ?? '', time) ?? NaN;
  const before = action && describeBefore(action, scoreAt, '%');
  return (
    <p className="playground-tally" title={session ? help : undefined}>
      {Number.isFinite(score) ? (
        <>
          <strong>{isBehind ? '–' : `${score}%`}</strong> <em>match now{tally.text && ';'}</em>{' '}
          {tally.text && <b>{isBehind ? '–' : figure}</b>}
        </>
      ) : (
        <strong>{isBehind || !tally.text ? '–' : figure}</strong>
      )}{' '}
      {tally.text}
      {before && !cause && <small className="muted">{` (${before})`}</small>}
      {cause && <small className="muted"> (a new start, to show {cause.label.toLowerCase()})</small>}
      <CauseNote run={0} />
    </p>
  );
}
