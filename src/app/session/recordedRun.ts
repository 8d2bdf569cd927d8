import {
  type Detail,
  type Inspection,
  type InspectTarget,
  statusDetail,
} from '../../engine/contract/inspection.ts';
import type { Recording } from '../../engine/contract/recording.ts';
import { inspectMessage } from './messageInspection.ts';
import { RunData } from './runData.ts';
import type { RunSource } from './source.ts';

/** A finished recording or an imported trace, playable without a worker. */
export class RecordedRun implements RunSource {
  readonly data: RunData;
  readonly readyUntil = Infinity;
  private time = 0;

  constructor(recording: Recording) {
    this.data = new RunData(recording);
  }

  async seek(time: number): Promise<void> {
    this.time = time;
  }

  /** The time of the nearest event after `time` (direction 1) or before it (-1), or null if there is none. */
  async eventTime(time: number, direction: 1 | -1): Promise<number | null> {
    const { messages, activities, alive, states, places } = this.data.recording;
    const columns = [
      messages.sentAt,
      messages.endedAt,
      activities.from,
      activities.to,
      alive.at,
      states.at,
      places.at,
    ];
    let nearest = direction * Infinity;
    for (const column of columns)
      for (const at of column) {
        const isBetween = direction > 0 ? time < at && at < nearest : nearest < at && at < time;
        if (isBetween) nearest = at;
      }
    return nearest >= 0 && nearest <= this.data.end ? nearest : null;
  }

  async inspect(target: InspectTarget): Promise<Inspection | null> {
    const { data, time } = this;
    if (target.kind === 'message') {
      const text = data.recording.messageTexts?.[data.messageRow(target.serial)];
      return inspectMessage(data, target.serial, time, text ? [{ label: 'Text', value: text }] : []);
    }
    const { agent } = target;
    if (!(agent >= 0 && agent < data.n)) return null;
    const details: Detail[] = data.recording.channels.map(({ label, categories }, channel) => {
      const value = data.channelAt(channel, time)[agent];
      return { label, value: categories?.[value] ?? value };
    });
    details.unshift(statusDetail(Boolean(data.aliveAt(time)[agent])));
    return { title: data.agentName(agent), sections: [{ label: 'State', details }] };
  }

  /** The data never changes, so there is nothing to report. */
  subscribe(): () => void {
    return () => undefined;
  }
}
