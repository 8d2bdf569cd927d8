import { range, rgb } from 'd3';
import { Memo } from '../../drawing/draw/memo.ts';
import { agentLook, mix, ORANGE } from '../../drawing/draw/palette.ts';
import { clamp } from '../../drawing/draw/surface.ts';
import { partitionColour } from './drawSides.ts';
import { blockedTest, forEachLink, type NetworkFrame, nodeRadius } from './frame.ts';
import { type MessageStyle, messageStyles, networkColour } from './messageStyles.ts';

/** A smaller agent would be all outline, and as dark as the informed ones. */
const MIN_OUTLINED_RADIUS = 3;

/** Colours as they lie in an ImageData buffer on a little-endian machine. */
function pack(colour: string): number {
  const { r, g, b } = rgb(colour);
  return (255 << 24) | (b << 16) | (g << 8) | r;
}

/** Draws large graphs pixel by pixel. Edges, and edges with nodes, are kept as layers between frames. */
export class RasterRenderer {
  private readonly image: ImageData;
  private readonly pixels: Int32Array;
  private readonly edgeLayer: Int32Array;
  private readonly nodeLayer: Int32Array;
  /** These redraw a layer only when its inputs have changed. */
  private readonly edgesDrawn = new Memo<void>();
  private readonly nodesDrawn = new Memo<void>();
  private readonly width: number;
  private readonly height: number;
  private readonly ratio: number;

  /** The size is in device pixels, of which `ratio` make one drawing unit. */
  constructor(width: number, height: number, ratio: number) {
    this.width = width;
    this.height = height;
    this.ratio = ratio;
    this.image = new ImageData(width, height);
    this.pixels = new Int32Array(this.image.data.buffer);
    this.edgeLayer = new Int32Array(width * height);
    this.nodeLayer = new Int32Array(width * height);
  }

  render(frame: NetworkFrame): ImageData {
    const edgeInputs = [frame.projection, frame.palette, frame.data, frame.links, frame.showsLinks];
    this.edgesDrawn.get(edgeInputs, () => this.drawEdges(frame));
    this.nodesDrawn.get([...edgeInputs, frame.colours, frame.sizes, frame.alive, frame.byzantine], () =>
      this.drawNodes(frame),
    );
    this.pixels.set(this.nodeLayer);
    this.drawMessages(frame);
    return this.image;
  }

  private drawEdges(frame: NetworkFrame): void {
    // The layer first holds the number of edges through each pixel, and is then converted to colours.
    const total = this.countEdgesPerPixel(frame);
    this.shadeByCount(frame, total);
    this.tintPartitions(frame);
  }

  /** Walks along each edge, one pixel at a time, and adds 1 to `edgeLayer` there. Returns the sum of all counts. */
  private countEdgesPerPixel(frame: NetworkFrame): number {
    const { width, height, ratio, edgeLayer } = this;
    const { links } = frame;
    const { x, y, onScreen } = frame.projection;
    const isBlocked = blockedTest(links, frame.data.n);
    let total = 0;
    edgeLayer.fill(0);
    forEachLink(frame, (a, b) => {
      if (isBlocked(a, b)) return;
      // The walk starts at an end that is in view, so it can stop where it leaves the image.
      const start = onScreen[a] ? a : b;
      const end = onScreen[a] ? b : a;
      const steps = Math.ceil(ratio * Math.max(Math.abs(x[b] - x[a]), Math.abs(y[b] - y[a])));
      const dx = (ratio * (x[end] - x[start])) / steps;
      const dy = (ratio * (y[end] - y[start])) / steps;
      let column = ratio * x[start];
      let row = ratio * y[start];
      for (let step = 0; step < steps && column >= 0 && column < width && row >= 0 && row < height; step++) {
        edgeLayer[(row | 0) * width + (column | 0)]++;
        column += dx;
        row += dy;
        total++;
      }
    });
    return total;
  }

  /** Shades each pixel as if its edges were translucent layers, so that dense regions keep their structure. */
  private shadeByCount({ palette }: NetworkFrame, total: number): void {
    const { width, height, edgeLayer } = this;
    // The more edges the average pixel has, the fainter each one is.
    const opacity = clamp((0.16 * width * height) / total, 0.01, 0.4);
    // `count` layers together cover 1 − (1 − opacity)^count of what is behind them.
    const shades = range(256).map((count) =>
      pack(mix(palette.paper, palette.muted, 0.7 * (1 - (1 - opacity) ** count))),
    );
    for (let i = 0; i < edgeLayer.length; i++) edgeLayer[i] = shades[Math.min(255, edgeLayer[i])];
  }

  /** Puts a disc behind each agent, in the colour of its side of a network partition. */
  private tintPartitions({ palette, links, projection: { x, y, radius } }: NetworkFrame): void {
    const tints: number[] = [];
    links.groups?.forEach((group, agent) => {
      tints[group] ??= pack(partitionColour(palette, group));
      this.fillDisc(this.edgeLayer, x[agent], y[agent], 2.2 * radius, tints[group]);
    });
  }

  private drawNodes(frame: NetworkFrame): void {
    const { palette, alive, byzantine, colours } = frame;
    const { x, y, onScreen } = frame.projection;
    const fills = colours.styles.map(({ fill }) => pack(fill));
    const outlines = colours.styles
      .map(({ fill }) => agentLook(palette, fill).stroke)
      .map((stroke) => (stroke ? pack(stroke) : undefined));
    const [rim, hollow, warning] = [palette.soft, palette.paper, palette.series[ORANGE]].map(pack);
    this.nodeLayer.set(this.edgeLayer);
    for (let agent = 0; agent < x.length; agent++) {
      if (!onScreen[agent]) continue;
      const radius = nodeRadius(frame, agent);
      const fill = byzantine[agent] ? warning : fills[colours.classes[agent]];
      const outline = radius >= MIN_OUTLINED_RADIUS ? outlines[colours.classes[agent]] : undefined;
      const edge = alive[agent] ? outline : rim;
      this.fillDisc(this.nodeLayer, x[agent], y[agent], radius, edge ?? fill);
      if (edge !== undefined)
        this.fillDisc(this.nodeLayer, x[agent], y[agent], radius - 1, alive[agent] ? fill : hollow);
    }
  }

  private drawMessages({ data, palette, projection, marks }: NetworkFrame): void {
    const { from, to } = data.recording.messages;
    const { x, y } = projection;
    const styles = messageStyles(data);
    const colours = new Map<MessageStyle, number>();
    const dropped = pack(palette.series[ORANGE]);
    for (const { row, progress, state } of marks) {
      const dx = x[to[row]] - x[from[row]];
      const dy = y[to[row]] - y[from[row]];
      const tipX = x[from[row]] + dx * progress;
      const tipY = y[from[row]] + dy * progress;
      if (state === 'dropped') {
        this.drawCross(tipX, tipY, dropped);
        continue;
      }
      const style = styles.of(row);
      let colour = colours.get(style);
      if (colour === undefined) {
        colour = pack(networkColour(style, palette));
        colours.set(style, colour);
      }
      const length = Math.sqrt(dx * dx + dy * dy) || 1;
      // A dot with a tail of four smaller ones.
      for (let back = 0; back < 5; back++)
        this.fillDisc(
          this.pixels,
          tipX - (dx * back) / length,
          tipY - (dy * back) / length,
          back === 0 ? 1.1 : 0.5,
          colour,
        );
    }
  }

  private drawCross(x: number, y: number, colour: number): void {
    for (let offset = -2; offset <= 2; offset++) {
      this.fillDisc(this.pixels, x + offset, y + offset, 0.5, colour);
      this.fillDisc(this.pixels, x + offset, y - offset, 0.5, colour);
    }
  }

  /** Fills the pixels whose centres are inside a circle, and at least one. `| 0` truncates to a whole pixel. */
  private fillDisc(layer: Int32Array, x: number, y: number, radius: number, colour: number): void {
    const { width, height, ratio } = this;
    const centreX = x * ratio;
    const centreY = y * ratio;
    const reach = radius * ratio;
    if (centreX < 0 || centreX >= width || centreY < 0 || centreY >= height) return;
    layer[(centreY | 0) * width + (centreX | 0)] = colour;
    if (reach < 0.7) return;
    // Adding 0.5 before truncating rounds an edge of the circle to the pixels whose centres it encloses.
    const bottom = Math.min(height, (centreY + reach + 0.5) | 0);
    for (let row = Math.max(0, (centreY - reach + 0.5) | 0); row < bottom; row++) {
      const rise = row + 0.5 - centreY;
      const halfChord = Math.sqrt(reach * reach - rise * rise);
      const right = Math.min(width, (centreX + halfChord + 0.5) | 0);
      for (let column = Math.max(0, (centreX - halfChord + 0.5) | 0); column < right; column++)
        layer[row * width + column] = colour;
    }
  }
}
