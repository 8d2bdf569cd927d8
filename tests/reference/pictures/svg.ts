/** A surface that writes compact SVG without a DOM, and notes the labels that do not appear whole. */
import { createHash } from 'node:crypto';
import { color, rollup, sum } from 'd3';
import { textBox } from '../../../src/app/views/drawing/draw/labels.ts';
import {
  AXIS_FONT,
  type AxisTicks,
  contains,
  FONT_SIZE,
  type PathBuilder,
  type PathStyle,
  type Point,
  type Rect,
  type Surface,
  type TextStyle,
  TICK_PADDING,
} from '../../../src/app/views/drawing/draw/surface.ts';
import { baselineOffset, typeSize } from '../../../src/app/views/drawing/draw/text.ts';

/** Of more shapes in one style, an even sample is stored, with a hash of all. */
const MAX_SHAPES = 400;
/** A label's box is higher than its letters, by this much at either end. */
const LEADING = 2;

/** The offset keeps halves, which are common, from depending on their last bit. */
const round = (value: number, steps = 1): number => Math.round(value * steps + 1e-3) / steps;
const hex = (colour?: string): string | undefined =>
  colour &&
  color(colour)
    ?.formatHex()
    .replace(/^#(.)\1(.)\2(.)\3$/, '#$1$2$3');

const writeAttributes = (values: Record<string, string | number | undefined>): string =>
  Object.entries(values)
    .map(([name, value]) => (value === undefined ? '' : ` ${name}="${value}"`))
    .join('');

/** The data of each subpath, in whole pixels. Only its start is absolute, so a shape that moves changes little. */
function traceShapes(build: (path: PathBuilder) => void): string[] {
  const shapes: string[] = [];
  let pen = [0, 0];
  const add = (command: string): void => {
    shapes[shapes.length - 1] += command;
  };
  const offset = (x: number, y: number): string => `${round(x) - round(pen[0])} ${round(y) - round(pen[1])}`;
  const goTo = (command: string, x: number, y: number): void => {
    if (offset(x, y) !== '0 0') add(command + offset(x, y));
    pen = [x, y];
  };
  const moveTo = (x: number, y: number): void => {
    shapes.push(`M${round(x)} ${round(y)}`);
    pen = [x, y];
  };
  const lineTo = (x: number, y: number): void => (shapes.length > 0 ? goTo('l', x, y) : moveTo(x, y));
  const quadraticCurveTo = (viaX: number, viaY: number, x: number, y: number): void =>
    goTo(`q${offset(viaX, viaY)} `, x, y);
  build({
    moveTo,
    lineTo,
    quadraticCurveTo,
    closePath: () => add('z'),
    rect(x, y, width, height) {
      moveTo(x, y);
      add(`h${round(width, 2)}v${round(height, 2)}h${-round(width, 2)}z`);
    },
    arc(x, y, radius, from, to, isBackwards = false) {
      lineTo(x + radius * Math.cos(from), y + radius * Math.sin(from));
      const turns = round((isBackwards ? from - to : to - from) / (2 * Math.PI), 1000);
      const radii = `a${round(radius, 2)} ${round(radius, 2)} 0`;
      if (turns >= 1)
        return add(`${radii} 1 1 ${round(Math.sin(from), 10) / 10} ${-round(Math.cos(from), 10) / 10}`);
      const flags = `${Number((turns + 1) % 1 > 0.5)} ${Number(!isBackwards)}`;
      goTo(`${radii} ${flags} `, x + radius * Math.cos(to), y + radius * Math.sin(to));
    },
    // Only right angles are rounded. Small corners stay square, which halves the size of a tile's path.
    arcTo(x, y, nextX, nextY, radius) {
      if (radius < 4.5) return lineTo(x, y);
      const towards = (toX: number, toY: number): [number, number] => {
        const share = radius / (Math.hypot(toX - x, toY - y) || 1);
        return [x + share * (toX - x), y + share * (toY - y)];
      };
      lineTo(...towards(pen[0], pen[1]));
      quadraticCurveTo(x, y, ...towards(nextX, nextY));
    },
  });
  return shapes;
}

interface Path {
  attributes: string;
  shapes: string[];
}

/** `count` is the number of shapes in the picture that have the path's style. */
function writePath({ attributes, shapes }: Path, count: number): string {
  const stride = Math.ceil(count / MAX_SHAPES);
  const element = `<path${attributes} d="${shapes.filter((_, index) => index % stride === 0).join('')}"/>`;
  if (stride === 1 || shapes.length === 1) return element;
  const hash = createHash('sha256').update(shapes.join('')).digest('hex').slice(0, 6);
  return `${element}<!-- 1 in ${stride}, ${hash} -->`;
}

export class SvgWriter implements Surface {
  private readonly clipped = new Set<string>();
  private readonly omitted = new Set<string>();
  private readonly written = new Set<string>();
  private readonly elements: (string | Path)[] = [];
  private bounds: Rect;

  constructor(bounds: Rect) {
    this.bounds = bounds;
  }

  /** Consecutive paths of one style share an element. */
  path({ fill, stroke, width, dash, opacity }: PathStyle, build: (path: PathBuilder) => void): void {
    const attributes = writeAttributes({
      fill: hex(fill),
      stroke: hex(stroke),
      'stroke-width': stroke && width && round(width, 10),
      'stroke-dasharray': dash?.map((length) => round(length, 10)).join(' '),
      opacity: opacity && round(opacity, 100),
    });
    const shapes = traceShapes(build);
    const last = this.elements.at(-1);
    if (typeof last === 'object' && last.attributes === attributes) last.shapes.push(...shapes);
    else if (shapes.length > 0) this.elements.push({ attributes, shapes });
  }

  text(text: string, x: number, y: number, style: TextStyle): void {
    if (text === '') return;
    const box = textBox(text, x, y, style);
    const corners = [
      { x: box.x + 1, y: box.y + LEADING },
      { x: box.x + box.width - 1, y: box.y + box.height - LEADING },
    ];
    if (/\S…|…\S/.test(text) || !corners.every((corner) => contains(this.bounds, corner)))
      this.clipped.add(text);
    this.written.add(text);
    const size = typeSize(text, style);
    const attributes = writeAttributes({
      x: round(x),
      y: round(y + baselineOffset({ size })),
      fill: hex(style.fill),
      'font-size': size === FONT_SIZE ? undefined : round(size, 10),
      'font-weight': style.bold ? 600 : undefined,
      'text-anchor': style.anchor === 'middle' ? undefined : (style.anchor ?? 'start'),
    });
    this.elements.push(`<text${attributes}>${text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</text>`);
  }

  omit(text: string): void {
    this.omitted.add(text);
  }

  /**
   * The labels lost since the last call. A single character is a mark, and a text that many marks share, such as the
   * bars of a schedule, need only fit on one.
   */
  takeLostLabels(): string[] {
    const dropped = [...this.omitted].filter((text) => text.length > 1 && !this.written.has(text));
    const lost = [
      ...dropped.map((text) => `dropped: ${text}`),
      ...[...this.clipped].map((text) => `clipped: ${text}`),
    ];
    for (const texts of [this.clipped, this.omitted, this.written]) texts.clear();
    return lost;
  }

  axis({ side, scale, values, labels, position, colour: fill }: AxisTicks): void {
    for (const [index, value] of values.entries())
      if (side === 'left')
        this.text(labels[index], position - TICK_PADDING, scale(value), {
          ...AXIS_FONT,
          fill,
          anchor: 'end',
        });
      else
        this.text(labels[index], scale(value), position + TICK_PADDING + 0.36 * AXIS_FONT.size, {
          ...AXIS_FONT,
          fill,
          anchor: 'middle',
        });
  }

  image(): void {
    throw new Error('A stored picture cannot contain a bitmap.');
  }

  clip(rect: Rect, draw: () => void, origin: Point = rect): void {
    const [x, y, width, height] = [rect.x, rect.y, rect.width, rect.height].map((value) => round(value));
    const viewBox = [round(origin.x), round(origin.y), width, height].join(' ');
    const outer = this.bounds;
    this.bounds = { ...rect, x: origin.x, y: origin.y };
    this.elements.push(`<svg${writeAttributes({ x, y, width, height, viewBox })}>`);
    draw();
    this.elements.push('</svg>');
    this.bounds = outer;
  }

  toString(): string {
    const attributes = writeAttributes({
      xmlns: 'http://www.w3.org/2000/svg',
      width: this.bounds.width,
      height: this.bounds.height,
      fill: 'none',
      'font-family': 'Instrument Sans,Arial',
      'font-size': FONT_SIZE,
      'text-anchor': 'middle',
      style: 'background:#fff',
    });
    const counts = rollup(
      this.elements.filter((element) => typeof element === 'object'),
      (paths) => sum(paths, ({ shapes }) => shapes.length),
      (path) => path.attributes,
    );
    const lines = this.elements.map((element) =>
      typeof element === 'string' ? element : writePath(element, counts.get(element.attributes) ?? 1),
    );
    return [`<svg${attributes}>`, ...lines, '</svg>', ''].join('\n');
  }
}
