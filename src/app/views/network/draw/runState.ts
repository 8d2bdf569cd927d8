import type { Graph } from '../../../../engine/contract/graph.ts';
import type { RunData } from '../../../session/runData.ts';
import { isLattice, treeLayout } from '../layout/layouts.ts';
import { meaningsOf } from '../../drawing/draw/meanings.ts';
import { isTiled } from './glyphs.ts';
import { MarkSpacing } from './markSpacing.ts';
import { collectMarks, type MarkOptions, type MessageMark } from './messageMarks.ts';
import {
  failingLinks,
  findHub,
  graphOfEdges,
  listRepairedEdges,
  recentLosses,
  recentTraffic,
  type WeightedEdge,
} from './traffic.ts';

/** Seconds of playback at 1× speed for which an edge stays after carrying a message. */
const TRAFFIC_WINDOW = 12;
const TRAFFIC_INTERVAL_MS = 250;
const MAX_TRAFFIC_AGENTS = 1200;
const MAX_TRAFFIC_LAYOUT_AGENTS = 64;
/** Directed pairs per agent. A server and its clients have two. */
const MIN_MESH_TRAFFIC = 3;
const MAX_REPAIR_LAYOUT_AGENTS = 600;
/** The factor on `peakMessages` in each frame. The sample grows back slowly after a burst, so that messages do not flicker. */
const PEAK_DECAY = 0.995;

/** The layout follows only traffic that has grown by this factor, so that agents do not keep moving. */
const RELAYOUT_GROWTH = 1.3;

/** Replicas stay on the ring, because a leader is a hub only until the next election. */
const hasElectedLeader = ({ recording }: RunData): boolean =>
  recording.channels.some((channel) => meaningsOf(channel).isElected);

const latestStates = new WeakMap<RunData, NetworkRunState>();

/** What the network view remembers about one run from frame to frame. */
export class NetworkRunState {
  /** The pairs of agents that have exchanged messages recently. */
  traffic: readonly WeightedEdge[] = [];
  /** The links that have lost messages recently. */
  losses: readonly WeightedEdge[] = [];
  /** The tiles of a complete graph talk to so many others that their traffic is no longer followed. */
  isMesh = false;
  /** The agent at the centre of a ring, or -1. */
  hub = -1;
  /** The topology or, for a small complete graph, the pairs that exchange messages. */
  layoutGraph: Graph;
  /** One recorded message in this many is drawn. */
  sampling = 1;
  /** Legend entries stay once they have appeared, so that the picture does not keep resizing. */
  readonly seen = { drops: false, crashes: false, traffic: false };
  readonly spacing = new MarkSpacing();
  /** When `traffic` was last computed, by `performance.now()`. */
  private trafficAt = -Infinity;
  /** The numbers of traffic edges and of `addedLinks` entries when `layoutGraph` was last built from them. */
  private layoutEdges = 0;
  private layoutRepairs = 0;
  /** `layoutGraph` is an architecture's tree, and stays so: see `adoptTree`. */
  private hasTree = false;
  /** The recent maximum of the number of messages in flight, which decides `sampling`. */
  private peakMessages = 0;
  private readonly data: RunData;

  constructor(data: RunData) {
    this.data = data;
    this.layoutGraph = data.graph;
  }

  /** The state of the view that last drew a run. */
  static of(data: RunData): NetworkRunState {
    return latestStates.get(data) ?? new NetworkRunState(data);
  }

  /** Call it on every frame. `fixedEdges`, such as all the calls of a trace, replace the recent messages. */
  updateTraffic(time: number, pace: number, playing: boolean, fixedEdges?: readonly WeightedEdge[]): void {
    latestStates.set(this.data, this);
    this.adoptTree();
    this.followRepairs(time);
    const isDue = fixedEdges ? fixedEdges !== this.traffic : this.isTrafficDue(playing);
    if (!isDue) return;
    this.trafficAt = performance.now();
    const window = TRAFFIC_WINDOW * pace;
    this.updateLosses(time, window);
    // Tiles leave no room for traffic beside their links.
    if (isTiled(this.data) && !this.data.graph.complete) return;
    const traffic = fixedEdges ?? recentTraffic(this.data, time, window);
    const staysEmpty = traffic.length === 0 && this.traffic.length === 0;
    if (staysEmpty) return;
    this.traffic = traffic;
    this.seen.traffic = true;
    const { graph, n, recording } = this.data;
    this.isMesh = graph.complete && isTiled(this.data) && traffic.length > MIN_MESH_TRAFFIC * n;
    const hasOwnLayout = this.hasTree || !graph.complete || isLattice(recording.scenario?.topology?.id);
    if (!hasOwnLayout && (fixedEdges || this.hasOutgrownLayout())) this.layOutByTraffic();
  }

  private isTrafficDue(playing: boolean): boolean {
    const isFresh = playing && performance.now() - this.trafficAt < TRAFFIC_INTERVAL_MS;
    return !isFresh && !(playing && this.isMesh) && this.data.n <= MAX_TRAFFIC_AGENTS;
  }

  private updateLosses(time: number, window: number): void {
    const { data } = this;
    if (data.graph.complete || (data.n > MAX_TRAFFIC_LAYOUT_AGENTS && !isTiled(data))) return;
    const losses = (isTiled(data) ? failingLinks : recentLosses)(data, time, window);
    // An empty list is not replaced by another, because cached layers compare by identity.
    if (losses.length + this.losses.length > 0) this.losses = losses;
  }

  private hasOutgrownLayout(): boolean {
    return (
      this.data.n <= MAX_TRAFFIC_LAYOUT_AGENTS && this.traffic.length > RELAYOUT_GROWTH * this.layoutEdges
    );
  }

  private layOutByTraffic(): void {
    const { data, traffic } = this;
    this.layoutEdges = traffic.length;
    this.layoutGraph = graphOfEdges(data.n, traffic);
    if (!hasElectedLeader(data)) this.hub = findHub(traffic);
  }

  /** Lays the graph out with the links that mitigations have added. Otherwise they would cross the picture. */
  private followRepairs(time: number): void {
    const { data } = this;
    const { graph, n, addedLinks } = data;
    const isRewound = addedLinks.length === 0 && this.layoutRepairs > 0;
    const hasGrown = addedLinks.length > RELAYOUT_GROWTH * this.layoutRepairs;
    if (graph.complete || n > MAX_REPAIR_LAYOUT_AGENTS || !(isRewound || hasGrown)) return;
    this.layoutRepairs = addedLinks.length;
    this.layoutGraph = isRewound ? graph : { ...graph, ...graphOfEdges(n, listRepairedEdges(data, time)) };
  }

  /** An architecture that links its agents in a tree is laid out by that tree, whatever its traffic. */
  private adoptTree(): void {
    const { n, graph, glyphs, recording } = this.data;
    if (this.hasTree || !graph.complete || !recording.scenario?.architecture) return;
    const pairs = glyphs.find(({ kind }) => kind === 'links')?.pairs;
    // A tree has n − 1 links, and `pairs` lists both ends of each.
    if (pairs?.length !== 2 * (n - 1)) return;
    const edges = Array.from({ length: n - 1 }, (_, i) => ({
      from: pairs[2 * i],
      to: pairs[2 * i + 1],
      weight: 1,
    }));
    this.layoutGraph = { ...graphOfEdges(n, edges), positions: treeLayout(n, pairs) };
    this.hasTree = true;
  }

  /** The messages to draw: about `budget` at most. */
  sampleMarks(options: Omit<MarkOptions, 'sampling'>, budget: number, playing: boolean): MessageMark[] {
    // The previous frame's sampling usually still holds. If the total shows otherwise, the marks are collected again.
    const sample = collectMarks(this.data, { ...options, sampling: this.sampling });
    this.peakMessages = Math.max(sample.total, playing ? this.peakMessages * PEAK_DECAY : 0);
    const needed = Math.max(1, Math.ceil(this.peakMessages / budget));
    // Under tiles the rate is stated in the legend, which should not change with every round.
    const isCloseEnough =
      playing && isTiled(this.data) && needed < this.sampling && needed > this.sampling / 2;
    const sampling = isCloseEnough ? this.sampling : needed;
    const { marks } = sampling === this.sampling ? sample : collectMarks(this.data, { ...options, sampling });
    this.sampling = sampling;
    this.seen.drops ||= marks.some(({ state }) => state === 'dropped');
    return marks;
  }
}
