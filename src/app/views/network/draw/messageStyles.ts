/** Gives each kind of message a colour and an arrowhead, for the sequence diagram and the network view. */
import { sort } from 'd3';
import type { Hue, MessageKind } from '../../../../engine/contract/frame.ts';
import type { Recording } from '../../../../engine/contract/recording.ts';
import type { RunData } from '../../../session/runData.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { type Colour, hueColours, mix, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import type { ArrowHead } from '../../drawing/draw/shapes.ts';

export interface MessageStyle {
  label: string;
  colour: Colour;
  head: ArrowHead;
  /** A reply has its request's colour and shape, in outline. */
  hollow: boolean;
  /** In the network, where messages share one colour, only the head tells their kinds apart. */
  networkHead: ArrowHead;
  /** The colour shows a value or a fault, not just the kind, so the network view uses it too. */
  keepsColour?: boolean;
}

/**
 * Hues that merge under red-green colour blindness have different heads: blue, purple and cyan; pink, green,
 * grey and ink; ochre and the hue for errors.
 */
const HEADS: Record<Hue, ArrowHead> = {
  blue: 'solid',
  purple: 'kite',
  cyan: 'block',
  pink: 'solid',
  green: 'block',
  grey: 'dot',
  ink: 'kite',
  ochre: 'solid',
  wrong: 'burst',
  paleBlue: 'dot',
  paleOchre: 'block',
  paleGrey: 'dot',
  paleWrong: 'kite',
};
/** By a kind's `glyph`, which is its role in the protocol. */
const ROLE_HUES: Record<MessageKind['glyph'], Hue> = {
  payload: 'pink',
  request: 'purple',
  reply: 'green',
  vote: 'green',
  control: 'cyan',
  alarm: 'ochre',
};
const SPARE_HUES: Hue[] = ['pink', 'green', 'purple', 'cyan', 'ochre', 'blue', 'ink'];
const NETWORK_HEADS: ArrowHead[] = ['solid', 'kite', 'block', 'dot'];
const SPARE_HEADS: ArrowHead[] = ['dot', 'kite', 'block', 'solid'];

export const UNTYPED: MessageStyle = {
  label: 'Message',
  colour: 'live',
  head: 'solid',
  hollow: false,
  networkHead: 'solid',
};
const WRONG: MessageStyle = {
  label: 'Wrong or malicious',
  colour: hueColours.wrong,
  head: 'burst',
  hollow: false,
  networkHead: 'burst',
  keepsColour: true,
};
/** Rows read for the legend, so that it also lists messages that a jump on the timeline has skipped. */
const MAX_SCANNED_ROWS = 5000;

/** The kind that each kind answers, or undefined. Without `replyTo`, a reply answers the kind declared just before it. */
function findRequests(kinds: readonly MessageKind[]): (MessageKind | undefined)[] {
  return kinds.map(({ glyph, colour, replyTo }, index) => {
    if (replyTo) return kinds.find(({ id }) => id === replyTo);
    const previous = kinds[index - 1];
    // A reply with a colour of its own keeps it, and a reply never answers another reply.
    const isReply = glyph === 'reply' && !colour && previous?.glyph !== 'reply' && !previous?.replyTo;
    return isReply ? previous : undefined;
  });
}

/** The hue for the kind's role, or a spare one if that is taken. Heartbeats are grey, so that other messages stand out. */
function chooseHue({ id, glyph }: MessageKind, taken: ReadonlySet<Hue | undefined>): Hue {
  const preferred = /heartbeat|^beat$/i.test(id) ? 'grey' : ROLE_HUES[glyph];
  return [preferred, ...SPARE_HUES].find((hue) => !taken.has(hue)) ?? preferred;
}

/** The hue's own head, or a spare one if an earlier style has both that hue and that head. */
function chooseHead(hue: Hue, earlier: readonly MessageStyle[]): ArrowHead {
  const taken = earlier.filter(({ colour }) => colour === hueColours[hue]).map(({ head }) => head);
  return [HEADS[hue], ...SPARE_HEADS].find((head) => !taken.includes(head)) ?? HEADS[hue];
}

/** Gives different heads to the styles that share one colour in the network. Payloads come first, and so get the plain head. */
function assignNetworkHeads(styles: ReadonlyMap<MessageKind, MessageStyle>): void {
  const sameColour = sort(styles, ([{ glyph }]) => glyph !== 'payload')
    .map(([, style]) => style)
    .filter(({ keepsColour, colour }) => !keepsColour && colour !== 'muted');
  for (const [index, style] of sameColour.entries())
    style.networkHead = NETWORK_HEADS[index % NETWORK_HEADS.length];
}

/** The styles of one module's messages. They depend only on its declarations, never on what a run has sent. */
export function styleModuleMessages(kinds: readonly MessageKind[]): MessageStyle[] {
  const requests = findRequests(kinds);
  const takenHues = new Set(kinds.map(({ colour }) => colour));
  const styles = new Map<MessageKind, MessageStyle>();
  for (const kind of kinds.filter((_, index) => !requests[index])) {
    const hue = kind.colour ?? chooseHue(kind, takenHues);
    takenHues.add(hue);
    styles.set(kind, {
      label: kind.label,
      colour: hueColours[hue],
      head: chooseHead(hue, [...styles.values()]),
      hollow: false,
      networkHead: 'solid',
      keepsColour: kind.showsValue,
    });
  }
  assignNetworkHeads(styles);
  // A reply takes its request's style.
  return kinds.map((kind, index) => ({
    ...(styles.get(requests[index] ?? kind) ?? UNTYPED),
    label: kind.label,
    hollow: requests[index] !== undefined,
  }));
}

export function styleMessages({ messageKinds }: Recording): MessageStyle[] {
  const layers = new Set(messageKinds.map(({ layer }) => layer));
  return [...layers].flatMap((layer) =>
    styleModuleMessages(messageKinds.filter((kind) => kind.layer === layer)),
  );
}

/** Finds the style of each recorded message, and remembers which styles have been needed. */
class MessageStyles {
  /** In legend order. The first is for untyped messages, which have kind -1, and the last for wrong ones. */
  private readonly styles: MessageStyle[];
  private readonly isUsed: Uint8Array;
  private readonly data: RunData;

  constructor(data: RunData) {
    this.data = data;
    this.styles = [UNTYPED, ...styleMessages(data.recording), WRONG];
    this.isUsed = new Uint8Array(this.styles.length);
  }

  /** The styles of the first recorded messages and of all that have been drawn. `of` marks a style as used. */
  get used(): MessageStyle[] {
    const { count } = this.data.recording.messages;
    for (let row = 0; row < Math.min(count, MAX_SCANNED_ROWS); row++) this.of(row);
    return this.styles.filter((_, index) => this.isUsed[index]);
  }

  of(row: number): MessageStyle {
    const { kind, wrong } = this.data.recording.messages;
    const last = this.styles.length - 1;
    // The style of kind k is at k + 1. An unknown kind gets the first.
    const ownIndex = kind[row] + 1 < last ? kind[row] + 1 : 0;
    const index = wrong[row] ? last : ownIndex;
    this.isUsed[index] = 1;
    return this.styles[index];
  }
}

const stylesByRun = new WeakMap<RunData, MessageStyles>();

/** The styles of a run, shared by the network view and the sequence diagram. */
export function messageStyles(data: RunData): MessageStyles {
  const styles = stylesByRun.get(data) ?? new MessageStyles(data);
  stylesByRun.set(data, styles);
  return styles;
}

/** Background messages, such as heartbeats, are faint. */
export function networkColour({ colour, keepsColour }: MessageStyle, palette: Palette): string {
  if (keepsColour) return resolveColour(palette, colour);
  return colour === 'muted' ? mix(palette.paper, palette.live, 0.45) : palette.live;
}

export const messageLegendItem = (
  { label, colour, head, hollow }: MessageStyle,
  palette: Palette,
): LegendItem => ({
  label,
  mark: 'arrow',
  colour: resolveColour(palette, colour),
  secondColour: hollow ? palette.paper : undefined,
  head,
});
