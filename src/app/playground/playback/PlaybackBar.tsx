import { MapPin } from 'lucide-react';
import { type ReactNode, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { announceIfQuiet } from '../../common/store/announce.ts';
import { showError } from '../../common/store/errors.ts';
import { capitalize, formatCount, formatNumber } from '../../common/format.ts';
import { countedNoun } from '../../../findings/runs/chartMetric.ts';
import { timelineNotes } from '../../../document/markers.ts';
import { actionsOf } from '../../../document/settle.ts';
import { withAgentNames } from '../../session/agentNames.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { Transport } from '../../views/transport/Transport.tsx';
import {
  useController,
  useHasShortcuts,
  useOptionalSession,
  usePlayground,
  useRunSuffix,
} from '../context.ts';
import { useAllows, useShows } from '../host.ts';
import './playback.css';

const loadTrack = async () => (await import('./schedule/ScheduleTrack.tsx')).ScheduleTrack;
const loadDialog = async () => (await import('./schedule/ScheduleDialog.tsx')).ScheduleDialog;

/** The layout makes room for the track as soon as this is there. */
const emptyTrack = <div className="schedule-track" hidden />;

interface PlaybackBarProps {
  showsSeed: boolean;
  children?: ReactNode;
}

/** The clock's reading where the charts count steps, rounds or episodes. Compared runs share only the time. */
function useCountedClock(time: number): string | undefined {
  const data = useOptionalSession()?.data;
  const { view, pinned } = usePlayground('document');
  const counter = data?.recording.metrics.find(({ id }) => id === view.xAxis);
  const noun = pinned.length === 0 && counter && countedNoun(counter);
  if (!data || !noun) return undefined;
  return `${capitalize(noun)} ${formatNumber(Math.floor(data.metricAt(counter.id, time)) || 0)}`;
}

/** Connects the playback controls and timeline (`Transport`) to the Playground's clock, events and schedule. */
export function PlaybackBar({ showsSeed, children }: PlaybackBarProps): ReactNode {
  const controller = useController();
  const { clock } = controller;
  const { playing, time, speed } = useStore(clock.status);
  const document = usePlayground('document');
  const isHolding = usePlayground('isHolding');
  const awaitsReplay = useStore(controller.replay.phase) === 'due' && !playing;
  const viewSpeed = usePlayground('viewSpeed');
  const { seed } = (usePlayground('draft') ?? document).scenario;
  const session = useOptionalSession();
  const { notes, names } = session?.data.recording ?? {};
  const canAct = useAllows('actions');
  const canEdit = useAllows('document') && canAct;
  // The key of the item at which the schedule dialog is open.
  const [chosenKey, choose] = useState<string | null>(null);
  const hasFaults = document.scenario.faults?.some(({ enabled }) => enabled !== false);
  const hasSchedule = document.commands.length > 0 || hasFaults;
  const actionCount = useMemo(() => actionsOf(document, document).length, [document]);
  const suffix = useRunSuffix();
  const shownNotes = useMemo(() => {
    const kept = timelineNotes(notes ?? [], document.commands);
    return names || suffix
      ? kept.map((note) => ({ ...note, text: withAgentNames(note.text, names) + suffix }))
      : kept;
  }, [notes, names, suffix, document.commands]);
  function toggle(): void {
    if (isHolding) controller.store.setState({ isHolding: false });
    else if (awaitsReplay) controller.replay.cancel();
    else {
      if (!playing) announceIfQuiet('Playing.');
      clock.toggle();
    }
  }
  return (
    <>
      <Transport
        playing={playing || isHolding || awaitsReplay}
        time={time}
        end={usePlayground('horizon')}
        clock={useCountedClock(time)}
        speed={speed}
        isFastForward={speed > 1 && speed === viewSpeed}
        renderTrack={(end) =>
          hasSchedule &&
          (session ? (
            <Lazy
              load={loadTrack}
              props={{ end, onEdit: canEdit ? choose : undefined }}
              placeholder={emptyTrack}
            />
          ) : (
            emptyTrack
          ))
        }
        notes={shownNotes}
        seed={showsSeed ? seed : undefined}
        shortcuts={useHasShortcuts()}
        isBrief={!useShows('stepping')}
        onToggle={toggle}
        onStep={(direction) => clock.step(direction)}
        onReset={() => controller.reset().catch(showError)}
        onSeek={(target) => clock.seek(target)}
        onSpeed={(next) => clock.setSpeed(next)}
        onSeed={(next) => controller.setParameter('seed', next).catch(showError)}
      >
        {children}
      </Transport>
      {actionCount > 0 && (
        <button
          type="button"
          className="button playground-scheduled"
          aria-label={`${formatCount(actionCount, 'action')} on the timeline`}
          disabled={!canEdit}
          onClick={() => choose('')}
        >
          <MapPin /> {actionCount}
        </button>
      )}
      {chosenKey !== null && <Lazy load={loadDialog} props={{ chosenKey, onClose: () => choose(null) }} />}
    </>
  );
}
