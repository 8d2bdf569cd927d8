import { path as createPath } from 'd3';
import { type ReactNode, useEffect, useReducer } from 'react';
import { useStore } from 'zustand';
import type { NetworkEditor } from '../../view/network/editing/editor.ts';
import { traceEdge } from '../../view/network/projection.ts';

/** More links than this would fill the picture. */
const MAX_OUTLINED_LINKS = 1000;

/** The view draws only the busy links of a complete graph, but any of them can be edited. */
function outlineCompleteGraph(editor: NetworkEditor): string {
  const { projection } = editor;
  const n = projection.x.length;
  if (!editor.data.graph.complete || editor.obstacle || (n * (n - 1)) / 2 > MAX_OUTLINED_LINKS) return '';
  const path = createPath();
  for (let a = 0; a < n; a++) for (let b = 0; b < a; b++) traceEdge(path, projection, a, b);
  return path.toString();
}

/** The gesture in progress, marked agents, and added agents whose run has not started yet. */
export function EditOverlay({ editor }: { editor: NetworkEditor }): ReactNode {
  const { tool, trail, marked, pending } = useStore(editor.store);
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  useEffect(() => editor.host.model.watchProjection(redraw), [editor]);
  const { x, y, radius, width, height } = editor.projection;
  const points = trail.map((point) => `${point.x},${point.y}`).join(' ');
  const added = pending?.graph.agents.map((_, agent) => agent).slice(editor.data.n) ?? [];
  const viewBox = `0 0 ${width} ${height}`;
  return (
    <>
      <svg className="viz-layer network-underlay" viewBox={viewBox} aria-hidden="true">
        <path d={outlineCompleteGraph(editor)} />
      </svg>
      <svg className="viz-layer network-overlay" viewBox={viewBox} aria-hidden="true">
        {tool === 'partition' ? <polygon points={points} /> : <polyline points={points} />}
        {marked.map((agent) => (
          <circle key={agent} cx={x[agent]} cy={y[agent]} r={radius + 7} />
        ))}
        {added.map((agent) => (
          <circle key={agent} cx={x[agent]} cy={y[agent]} r={radius} />
        ))}
      </svg>
    </>
  );
}
