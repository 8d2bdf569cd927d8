import { arrowCourse, type NetworkFrame } from './frame.ts';
import type { MessageMark } from './messageMarks.ts';

/**
 * Thins out the messages in the network view, each of which is a mark drawn as an arrow. It leaves out those that would
 * cover an earlier one on their link. Lost, wrong and selected messages stay.
 */
export class MarkSpacing {
  /** The serial numbers of the messages left out of the last frame. They stay out, so that arrows do not flicker. */
  private hidden = new Set<number>();

  apply(frame: NetworkFrame, selectedSerial?: number): MessageMark[] {
    const { from, to, wrong, serial } = frame.data.recording.messages;
    const wasHidden = this.hidden;
    const hidden = new Set<number>();
    // The positions of the arrows kept so far, for each directed link.
    const progressByLink = new Map<number, number[]>();
    this.hidden = hidden;
    return frame.marks.filter(({ row, progress, state }) => {
      if (state === 'dropped' || wrong[row] || serial[row] === selectedSerial) return true;
      const link = from[row] * frame.data.n + to[row];
      const others = progressByLink.get(link) ?? [];
      const covers = (otherProgress: number): boolean => {
        // An arrow moves by `travel` as its progress goes from 0 to 1. Both lengths are shares of the link.
        const { travel, body: arrowLength } = arrowCourse(frame, from[row], to[row]);
        return Math.abs(otherProgress - progress) * travel < arrowLength;
      };
      if (wasHidden.has(serial[row]) || others.some(covers)) hidden.add(serial[row]);
      else progressByLink.set(link, [...others, progress]);
      return !hidden.has(serial[row]);
    });
  }
}
