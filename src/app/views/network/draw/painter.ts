import { CanvasSurface } from '../../drawing/draw/canvasSurface.ts';
import { LabelPlacer } from '../../drawing/draw/labels.ts';
import { Memo } from '../../drawing/draw/memo.ts';
import type { Rect, Surface } from '../../drawing/draw/surface.ts';
import { drawNetworkChain } from './failureChain.ts';
import { drawCallout } from './drawCallout.ts';
import { drawAddedLinks, drawChangedLinks, drawEdges } from './drawEdges.ts';
import { drawEnlarged } from './drawEnlarged.ts';
import { drawHubs } from './drawHubs.ts';
import { drawHighlights, drawMessageNames, drawMessages, drawSenders } from './drawMarks.ts';
import { drawNodes } from './drawNodes.ts';
import { drawSideLabels } from './drawSides.ts';
import { drawTags } from './drawTags.ts';
import { type NetworkFrame, usesRaster } from './frame.ts';
import { RasterRenderer } from './raster.ts';

const EXPORT_RATIO = 2;
/** Drawing this many agents with their links takes less time than copying two cached layers. */
const MAX_UNCACHED_AGENTS = 12;

/** The labels that change with time, in the room that nodes and names have not `taken`. Returns all taken areas. */
function drawLabels(surface: Surface, frame: NetworkFrame, taken: readonly Rect[]): readonly Rect[] {
  const { width, height } = frame.projection;
  const placer = new LabelPlacer(surface, { x: 0, y: 0, width, height });
  for (const area of taken) placer.reserve(area);
  drawHubs(surface, frame);
  drawSideLabels(placer, frame);
  if (!frame.pixels) drawEnlarged(surface, placer, frame);
  drawMessageNames(placer, frame);
  return placer.taken;
}

/** What lies on top of the graph, however that was drawn. */
function drawOverlays(surface: Surface, frame: NetworkFrame, taken: readonly Rect[] = []): void {
  drawSenders(surface, frame);
  drawHighlights(surface, frame);
  drawTags(surface, frame);
  drawNetworkChain(surface, frame);
  drawCallout(surface, frame, taken);
}

/**
 * Paints frames of the network on a canvas. A small graph is drawn directly, a medium one from cached layers of edges
 * and nodes, and a large one pixel by pixel.
 */
export class NetworkPainter {
  private readonly edgeLayer = document.createElement('canvas');
  private readonly nodeLayer = document.createElement('canvas');
  private readonly offscreen = document.createElement('canvas');
  private readonly edgesDrawn = new Memo<void>();
  private readonly nodesDrawn = new Memo<readonly Rect[]>();
  private readonly raster = new Memo<RasterRenderer>();

  paint(canvas: HTMLCanvasElement, frame: NetworkFrame, ratio: number): void {
    const surface = new CanvasSurface(canvas, frame.projection, ratio);
    // While the agents glide, no layer would serve a second frame.
    const isGliding = frame.leaving !== undefined && !usesRaster(frame.projection);
    if (isGliding || frame.data.n <= MAX_UNCACHED_AGENTS) return drawNetwork(surface, frame);
    const { width, height } = canvas;
    if (usesRaster(frame.projection)) {
      const raster = this.raster.get([width, height, ratio], () => new RasterRenderer(width, height, ratio));
      surface.ctx.putImageData(raster.render(frame), 0, 0);
      drawAddedLinks(surface, frame);
      drawChangedLinks(surface, frame);
      drawOverlays(surface, frame);
    } else {
      const taken = this.updateLayers(frame, ratio);
      // Messages pass under nodes and names, so that these stay legible.
      surface.copy(this.edgeLayer, 'copy');
      drawMessages(surface, frame);
      surface.copy(this.nodeLayer);
      drawOverlays(surface, frame, drawLabels(surface, frame, taken));
    }
  }

  /** Paints off screen and places the result on a surface. */
  paintImage(surface: Surface, frame: NetworkFrame): void {
    const { width, height } = frame.projection;
    this.paint(this.offscreen, frame, EXPORT_RATIO);
    surface.image(this.offscreen, { x: 0, y: 0, width, height });
  }

  /** Returns the areas taken by nodes and names. */
  private updateLayers(frame: NetworkFrame, ratio: number): readonly Rect[] {
    const { projection, palette, data, links, alive, traffic, losses, addedLinks, showsLinks } = frame;
    const edgeInputs = [
      projection,
      palette,
      data,
      links,
      alive,
      traffic,
      losses,
      addedLinks,
      showsLinks,
      frame.hasIslands,
      frame.byzantine,
      ratio,
    ];
    this.edgesDrawn.get(edgeInputs, () =>
      drawEdges(new CanvasSurface(this.edgeLayer, projection, ratio), frame),
    );
    const { colours, sizes, byzantine, glyphs } = frame;
    return this.nodesDrawn.get(
      [projection, palette, data, alive, links, ratio, colours, sizes, byzantine, glyphs],
      () => drawNodes(new CanvasSurface(this.nodeLayer, projection, ratio), frame),
    );
  }
}

/** Draws a frame without caches, for small graphs and for export. Large graphs become an embedded image. */
export function drawNetwork(surface: Surface, frame: NetworkFrame): void {
  if (usesRaster(frame.projection)) return new NetworkPainter().paintImage(surface, frame);
  drawEdges(surface, frame);
  drawMessages(surface, frame);
  drawOverlays(surface, frame, drawLabels(surface, frame, drawNodes(surface, frame)));
}
