import { axisBottom, axisLeft, pathRound, select } from 'd3';
import { FONT_FAMILY, SERIF_FAMILY } from './palette.ts';
import {
  AXIS_FONT,
  type AxisTicks,
  FONT_SIZE,
  type PathBuilder,
  type PathStyle,
  type Point,
  type Rect,
  type Size,
  type Surface,
  type TextStyle,
  TICK_PADDING,
} from './surface.ts';
import { baselineOffset, typeSize } from './text.ts';

export const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';

type Attributes = Record<string, string | number | undefined>;

/** What each axis last showed, so that d3-axis runs only when the ticks change. */
const axisKeys = new WeakMap<Element, string>();

function setAttributes(element: Element, attributes: Attributes): void {
  for (const name in attributes) {
    const value = attributes[name];
    const text = typeof value === 'number' ? String(Math.round(value * 100) / 100) : (value ?? null);
    if (element.getAttribute(name) === text) continue;
    if (text === null) element.removeAttribute(name);
    else element.setAttribute(name, text);
  }
}

/** Reuses the elements of the previous drawing in order, so a streaming chart changes only a few attributes. */
class SvgSurface implements Surface {
  private parent: Element;
  /** The next child of `parent` that is left from the previous drawing. */
  private cursor: Element | null;

  constructor(root: Element) {
    this.parent = root;
    this.cursor = root.firstElementChild;
  }

  /** Reuses the element at the cursor if it has this tag, and otherwise inserts a new one before it. */
  private next(tag: string, attributes: Attributes): Element {
    let element = this.cursor;
    if (element?.localName === tag) this.cursor = element.nextElementSibling;
    else element = this.parent.insertBefore(document.createElementNS(SVG_NAMESPACE, tag), element);
    setAttributes(element, attributes);
    return element;
  }

  removeUnused(): void {
    while (this.cursor) {
      const unused = this.cursor;
      this.cursor = unused.nextElementSibling;
      unused.remove();
    }
  }

  path(style: PathStyle, build: (path: PathBuilder) => void): void {
    const path = pathRound(2);
    build(path);
    this.next('path', {
      d: path.toString(),
      fill: style.fill ?? 'none',
      stroke: style.stroke,
      'stroke-width': style.width,
      'stroke-dasharray': style.dash?.join(' '),
      'fill-opacity': style.opacity,
      'stroke-opacity': style.opacity,
    });
  }

  text(text: string, x: number, y: number, style: TextStyle): void {
    const size = typeSize(text, style);
    const element = this.next('text', {
      x,
      y: y + baselineOffset({ size }),
      fill: style.fill,
      'font-family': style.serif ? SERIF_FAMILY : undefined,
      'font-size': size,
      'font-weight': style.bold ? 600 : undefined,
      'text-anchor': style.anchor,
      stroke: style.halo,
      'stroke-width': style.halo && 3,
      'paint-order': style.halo && 'stroke',
    });
    // Replacing the text's node would make the browser check every `:has()` rule above it.
    const node = element.firstChild ?? element.appendChild(document.createTextNode(text));
    if (node.nodeValue !== text) node.nodeValue = text;
  }

  axis({ side, scale, values, labels, position, colour }: AxisTicks): void {
    const group = this.next('g', {
      class: side === 'left' ? 'y-axis' : 'x-axis',
      color: colour,
      transform: side === 'left' ? `translate(${position},0)` : `translate(0,${position})`,
    });
    const key = [side, labels, values.map((value) => scale(value))].join();
    if (axisKeys.get(group) === key) return;
    axisKeys.set(group, key);
    const axis = (side === 'left' ? axisLeft : axisBottom)(scale)
      .tickValues(values)
      .tickFormat((_, i) => labels[i])
      .tickSize(0)
      .tickPadding(TICK_PADDING)
      .offset(0);
    group.replaceChildren();
    select(group as SVGGElement)
      .call(axis)
      .attr('font-family', null)
      .attr('font-size', AXIS_FONT.size)
      .attr('text-anchor', side === 'left' ? 'end' : 'middle')
      .selectAll('.domain, line')
      .remove();
  }

  image(source: HTMLCanvasElement, { x, y, width, height }: Rect): void {
    this.next('image', { x, y, width, height, href: source.toDataURL() });
  }

  clip(rect: Rect, draw: () => void, origin: Point = rect): void {
    const { x, y, width, height } = rect;
    // A nested <svg> clips its contents, and needs no clip path with an id.
    const viewBox = [origin.x, origin.y, width, height].join(' ');
    const viewport = this.next('svg', { x, y, width, height, viewBox });
    const { parent, cursor } = this;
    this.parent = viewport;
    this.cursor = viewport.firstElementChild;
    draw();
    this.removeUnused();
    this.parent = parent;
    this.cursor = cursor;
  }
}

/** Replaces the contents of `svg` with a drawing. */
export function drawSvg(svg: SVGSVGElement, size: Size, draw: (surface: Surface) => void): void {
  setAttributes(svg, {
    viewBox: `0 0 ${size.width} ${size.height}`,
    'font-family': FONT_FAMILY,
    'font-size': FONT_SIZE,
    'stroke-linejoin': 'round',
  });
  const surface = new SvgSurface(svg);
  draw(surface);
  surface.removeUnused();
}
