import { traceActivities } from '../../../engine/contract/recording.ts';
import { BLUE, CYAN, OCHRE, PURPLE } from '../drawing/draw/palette.ts';

/** By index into `traceActivities`, in the colours that the network view gives them. Only calls are solid. */
export const TRACE_STYLES = ([BLUE, OCHRE, 'muted', PURPLE, CYAN] as const).map((colour, index) => ({
  label: traceActivities[index],
  colour,
  pale: colour !== BLUE && colour !== OCHRE,
}));
