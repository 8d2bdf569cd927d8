import { type ReactNode, useEffect, useState } from 'react';
import type { Inspection, InspectTarget } from '../../../engine/contract/inspection.ts';
import type { PlaybackClock } from '../../session/clock.ts';
import type { RunData } from '../../session/runData.ts';
import type { Point } from '../drawing/draw/surface.ts';
import { formatQuantity } from '../../common/format.ts';
import { describeMessage } from '../network/draw/describe.ts';
import { PlotTooltip, TooltipLines } from '../drawing/PlotTooltip.tsx';
import { useLatest } from '../drawing/useLatest.ts';
import type { PlotSize } from '../drawing/usePlotSize.ts';

const MAX_CONTENT_LENGTH = 240;

export interface MessageActions {
  /** Supplies a message's contents. */
  inspect?(target: InspectTarget): Promise<Inspection | null>;
  /** Called once the clock is paused at a time when the message is in flight. */
  onDrop?(serial: number): void;
}

interface MessageCardProps extends MessageActions {
  data: RunData;
  clock: PlaybackClock;
  /** The message's id, which stays the same while its row in the recording changes. */
  serial: number;
  /** The simulated time as of which its delivery is described. */
  until: number;
  at: Point;
  size: PlotSize;
  onClose(): void;
}

/** The first section of an inspection is the delivery, which the card words itself. */
function summarizeContents(inspection: Inspection | null): string {
  const details = inspection?.sections.slice(1).flatMap((section) => section.details) ?? [];
  const text = details
    .filter((detail) => 'value' in detail)
    .map(
      ({ label, value, unit }) =>
        `${label}: ${typeof value === 'number' ? formatQuantity(value, unit) : value}`,
    )
    .join(', ');
  return text.length > MAX_CONTENT_LENGTH ? `${text.slice(0, MAX_CONTENT_LENGTH)}…` : text;
}

/** The card beside a selected message in the sequence diagram: its timing, its contents and a button that drops it. */
export function MessageCard({
  data,
  clock,
  serial,
  until,
  at,
  size,
  inspect,
  onDrop,
  onClose,
}: MessageCardProps): ReactNode {
  // Null while they load.
  const [contents, setContents] = useState(inspect ? null : '');
  const latestInspect = useLatest(inspect);
  useEffect(() => {
    latestInspect.current?.({ kind: 'message', serial }).then(
      (inspection) => setContents(summarizeContents(inspection)),
      () => setContents('The contents are not available.'),
    );
  }, [latestInspect, serial]);

  // The card's size decides its place, so it would jump if it were shown before its contents.
  if (contents === null) return null;

  const row = data.messageRow(serial);
  const { messages } = data.recording;
  const [sentAt, endedAt] = [messages.sentAt[row], messages.endedAt[row]];
  const canDrop = onDrop && serial >= 0 && !messages.lost[row] && endedAt > sentAt;
  const drop = async (): Promise<void> => {
    clock.pause();
    if (clock.time >= endedAt) await clock.seek((sentAt + endedAt) / 2);
    onDrop?.(serial);
  };
  return (
    <PlotTooltip at={at} size={size} interactive>
      <TooltipLines lines={[...describeMessage(data, serial, until), contents]} />
      {canDrop && (
        <button
          type="button"
          className="button"
          title="Rewinds if the message has already arrived"
          onClick={drop}
        >
          Drop message
        </button>
      )}
      <button type="button" className="button" onClick={onClose}>
        Close
      </button>
    </PlotTooltip>
  );
}
