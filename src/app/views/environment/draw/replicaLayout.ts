/**
 * The layout of the detailed service diagram, which `replicas.ts` draws. The clients are on the left, and each service
 * stands in the column of its depth in the call graph, as a heading over a row for each of its replicas.
 */
import { max, sum } from 'd3';
import type { Replica, ServicesScene } from '../../../../engine/contract/scene.ts';
import { clamp, type Rect } from '../../drawing/draw/surface.ts';
import { callDepths } from './serviceCalls.ts';

type Service = ServicesScene['services'][number];

export const HEADING_HEIGHT = 18;
/** The line of text under the columns. */
export const NOTE_HEIGHT = 18;
export const MIN_REPLICA_HEIGHT = 7;
const MAX_ROW_HEIGHT = 72;
const MAX_PROCESS_HEIGHT = 44;
const MIN_COLUMN_WIDTH = 76;
const CLIENTS_HEIGHT = 28;
/** The share of a service's column that its processes take. Links and queues have the rest. */
export const PROCESS_SHARE = 0.38;

export interface ReplicaBox {
  replica: Replica;
  /** The box of the replica itself. Its queue is drawn to the left of it. */
  process: Rect;
}

export interface ServiceBox {
  service: Service;
  /** The names of the parts that each replica runs: several in a monolith, and otherwise that of the service. */
  modules: readonly string[];
  rows: ReplicaBox[];
}

const clientsWidth = ({ width }: Rect): number => clamp(0.12 * width, 46, 66);

/** The height of the tallest column of services with the note under it, or 0 if the scene has no replicas. */
export function measureReplicas(scene: ServicesScene, rowHeight = MAX_ROW_HEIGHT): number {
  const depths = callDepths(scene);
  const heights = scene.services.map(({ replicas }) =>
    replicas ? HEADING_HEIGHT + rowHeight * replicas.length : 0,
  );
  const tallest = max(depths, (depth) => sum(heights.filter((_, index) => depths[index] === depth)));
  return tallest ? tallest + NOTE_HEIGHT : 0;
}

export function haveRoomForReplicas(scene: ServicesScene, rect: Rect): boolean {
  const height = measureReplicas(scene, MIN_REPLICA_HEIGHT);
  const width = clientsWidth(rect) + MIN_COLUMN_WIDTH * Math.max(...callDepths(scene));
  return height > 0 && height <= rect.height && width <= rect.width;
}

/** The box of the clients, level with the middle of the rows. */
export function layOutClients(rect: Rect): Rect {
  const middle = rect.y + (rect.height + HEADING_HEIGHT - NOTE_HEIGHT) / 2;
  return { x: rect.x + 1, y: middle - CLIENTS_HEIGHT / 2, width: clientsWidth(rect), height: CLIENTS_HEIGHT };
}

/** The greatest height of a row at which every column fits. */
function fitRowHeight(scene: ServicesScene, availableHeight: number): number {
  let rowHeight = MAX_ROW_HEIGHT;
  while (measureReplicas(scene, rowHeight) > availableHeight) rowHeight -= 1;
  return rowHeight;
}

/** Service 0 is the clients and is left out, so service i has box i − 1. Each column is centred vertically. */
export function layOutServices(scene: ServicesScene, rect: Rect): ServiceBox[] {
  const depths = callDepths(scene);
  const columnWidth = (rect.width - clientsWidth(rect) - 1) / Math.max(...depths);
  const rowHeight = fitRowHeight(scene, rect.height);
  const heightOf = ({ replicas = [] }: Service): number => HEADING_HEIGHT + rowHeight * replicas.length;

  // All processes have one size. A monolith spans the columns that its modules would have as services.
  const moduleCount = max(scene.services, ({ modules }) => modules?.length) ?? 1;
  const width = columnWidth * (1 - (1 - PROCESS_SHARE) / moduleCount);
  const height = Math.min(MAX_PROCESS_HEIGHT, 0.84 * rowHeight, 0.7 * width);

  return scene.services.slice(1).map((service, index) => {
    const depth = depths[index + 1];
    const column = scene.services.filter((_, other) => depths[other] === depth);
    const columnTop = rect.y + (rect.height - NOTE_HEIGHT - sum(column, heightOf)) / 2;
    const servicesAbove = column.slice(0, column.indexOf(service));
    const rowsTop = columnTop + sum(servicesAbove, heightOf) + HEADING_HEIGHT;
    const columnRight = rect.x + clientsWidth(rect) + depth * columnWidth;
    const rows = (service.replicas ?? []).map((replica, row) => ({
      replica,
      process: { x: columnRight - width, y: rowsTop + (row + 0.5) * rowHeight - height / 2, width, height },
    }));
    return { service, modules: service.modules ?? [service.name], rows };
  });
}
