import { type ReactNode, useState } from 'react';
import type { Note } from '../../../engine/contract/frame.ts';
import { RangeInput } from '../../common/controls/RangeInput.tsx';
import { TimelineNotes } from './TimelineNotes.tsx';

/** Markers closer than this share of the timeline would be drawn on top of each other. */
const MARKER_RESOLUTION = 0.01;
const MIN_LABEL_WIDTH = 0.1;

export interface TimelineMarker {
  time: number;
  label: string;
}

interface TimelineProps {
  time: number;
  end: number;
  /** The current time as text, for screen readers. */
  clock: string;
  playing: boolean;
  /** In ascending order of time. */
  markers: readonly TimelineMarker[];
  notes?: readonly Note[];
  /** Draws further markers, given the time at the right end. */
  renderTrack?(end: number): ReactNode;
  onSeek(time: number): void;
}

interface MarkersProps extends Pick<TimelineProps, 'markers' | 'end'> {
  /** Converts a time to a share of the timeline's width. */
  shareOf(time: number): number;
}

/** A marker's label runs to the right, up to the next marker. It is hidden if there is too little room. */
function Markers({ markers, end, shareOf }: MarkersProps): ReactNode {
  // Of markers at the same position, the map keeps the last.
  const byPosition = new Map(
    markers.map((marker) => [Math.round(shareOf(marker.time) / MARKER_RESOLUTION), marker]),
  );
  const shown = [...byPosition.values()];
  return shown.map((marker, index) => {
    const share = shareOf(marker.time);
    const room = shareOf(shown[index + 1]?.time ?? end) - share;
    // A lone marker in the right half has more room for its label on its left.
    const isFlipped = shown.length === 1 && share > 0.5;
    const hasLabel = isFlipped || room >= MIN_LABEL_WIDTH;
    const style = isFlipped
      ? { right: `${(1 - share) * 100}%` }
      : { left: `${share * 100}%`, maxWidth: hasLabel ? `${room * 100}%` : undefined };
    return (
      <span
        key={marker.time}
        className="transport-marker"
        data-flipped={isFlipped}
        style={style}
        title={marker.label}
      >
        <span className={hasLabel ? undefined : 'visually-hidden'}>{marker.label}</span>
      </span>
    );
  });
}

/**
 * A screen reader speaks every change of the focused slider. While `isHeld`, this keeps the value that it is given, until
 * `refresh` is called.
 */
function useSpokenValue(share: number, text: string, isHeld: boolean) {
  const [held, hold] = useState<{ share: number; text: string }>();
  if (isHeld !== (held !== undefined)) hold(isHeld ? { share, text } : undefined);
  return { ...(held ?? { share, text }), refresh: () => hold(undefined) };
}

/** A scrubber with a labelled mark for each intervention. */
export function Timeline(props: TimelineProps): ReactNode {
  const { time, end: latestEnd, clock, playing, markers, notes, renderTrack, onSeek } = props;
  // Reaching the end extends a live timeline, which must not rescale under the pointer.
  const [heldEnd, holdEnd] = useState<number | null>(null);
  const end = heldEnd ?? latestEnd;
  const shareOf = (at: number): number => (end > 0 ? Math.min(1, at / end) : 0);
  const [hasFocus, setHasFocus] = useState(false);
  const spoken = useSpokenValue(shareOf(time), clock, playing && hasFocus);
  return (
    <div className="transport-timeline">
      <Markers markers={markers} end={end} shareOf={shareOf} />
      {notes && <TimelineNotes notes={notes} time={time} end={end} />}
      <RangeInput
        className="control-range"
        aria-label="Time"
        aria-valuenow={spoken.share}
        aria-valuetext={spoken.text}
        max={1}
        step="any"
        onGrab={() => holdEnd(latestEnd)}
        onRelease={() => holdEnd(null)}
        value={shareOf(time)}
        onFocus={() => setHasFocus(true)}
        onBlurCapture={() => setHasFocus(false)}
        onSlide={(share) => {
          onSeek(share * end);
          spoken.refresh();
        }}
      />
      {renderTrack?.(end)}
    </div>
  );
}
