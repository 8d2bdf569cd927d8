/**
 * A one-pass recursive-descent reader for the Graphviz DOT language:
 *
 *     digraph { rankdir = LR; a [label="Ann"]; a -> b -> {c d} [weight=2] }
 *
 * `tokens.accept` consumes a token if it is next and says whether it was, and `tokens.expect` throws if it is not.
 */
import type { GraphBuilder } from './builder.ts';
import { DotTokens } from './dotTokens.ts';

const MAX_DEPTH = 200;

class DotReader {
  private readonly tokens: DotTokens;
  private readonly graph: GraphBuilder;
  /** The nodes of each subgraph that is being read, innermost last. */
  private readonly openSubgraphs: Set<string>[] = [];
  /** A subgraph may be reopened or referred to by its name. */
  private readonly namedSubgraphs = new Map<string, Set<string>>();

  constructor(text: string, graph: GraphBuilder) {
    this.tokens = new DotTokens(text);
    this.graph = graph;
  }

  readGraph(): void {
    const { tokens, graph } = this;
    tokens.accept('strict');
    graph.isDirected = tokens.accept('digraph');
    if (!graph.isDirected) tokens.expect('graph');
    if (tokens.type === 'id') tokens.readId();
    this.readBlock();
    tokens.accept(';');
    if (tokens.type !== 'end') tokens.fail('the end of the file after one graph');
  }

  private readBlock(): void {
    const { tokens } = this;
    tokens.expect('{');
    while (!tokens.accept('}')) if (!tokens.accept(';')) this.readStatement();
  }

  private readStatement(): void {
    const { tokens, graph } = this;
    // Default attributes, such as "node [shape=box]", and assignments, such as "rankdir = LR", are skipped.
    if (tokens.accept('graph') || tokens.accept('node') || tokens.accept('edge')) {
      this.readAttributes();
      return;
    }
    const firstId = tokens.type === 'id' ? tokens.readId() : undefined;
    if (firstId !== undefined && tokens.accept('=')) {
      tokens.readId('a value');
      return;
    }
    let sources = this.readEndpoint(firstId, 'a statement or "}"');
    let isEdge = false;
    while (tokens.accept('--') || tokens.accept('->')) {
      const targets = this.readEndpoint(undefined, 'a node or subgraph');
      for (const source of sources) for (const target of targets) graph.addEdge(source, target);
      sources = targets;
      isEdge = true;
    }
    const { label, weight } = this.readAttributes();
    if (isEdge) graph.isWeighted ||= Number(weight ?? 1) !== 1;
    // Labels with markup or escapes are drawing instructions, not names.
    else if (firstId !== undefined && label && !/[<\\]/.test(label))
      for (const id of sources) graph.addNode(id, { label });
  }

  /** A subgraph, or a comma-separated list of nodes whose first id may already have been read. */
  private readEndpoint(firstId: string | undefined, expected: string): string[] {
    const { tokens } = this;
    if (firstId === undefined && (tokens.type === 'subgraph' || tokens.type === '{'))
      return this.readSubgraph();
    const ids = [this.addNode(firstId ?? tokens.readId(expected))];
    while (tokens.accept(',')) ids.push(this.addNode(tokens.readId()));
    return ids;
  }

  /** Adds a node and skips its port. */
  private addNode(id: string): string {
    this.graph.addNode(id);
    this.openSubgraphs.at(-1)?.add(id);
    while (this.tokens.accept(':')) this.tokens.readId('a port');
    return id;
  }

  private readSubgraph(): string[] {
    const { tokens, openSubgraphs, namedSubgraphs } = this;
    if (openSubgraphs.length === MAX_DEPTH) tokens.fail(`at most ${MAX_DEPTH} nested subgraphs`);
    const name = tokens.accept('subgraph') && tokens.type === 'id' ? tokens.readId() : '';
    const members = namedSubgraphs.get(name) ?? new Set<string>();
    if (name !== '') namedSubgraphs.set(name, members);
    if (name === '' || tokens.type === '{') {
      openSubgraphs.push(members);
      this.readBlock();
      openSubgraphs.pop();
    }
    // Its nodes also belong to the subgraph around it.
    for (const id of members) openSubgraphs.at(-1)?.add(id);
    return [...members];
  }

  private readAttributes(): { label?: string; weight?: string } {
    const { tokens } = this;
    const attributes: { label?: string; weight?: string } = {};
    while (tokens.accept('['))
      while (!tokens.accept(']')) {
        const key = tokens.readId('an attribute or "]"');
        const value = tokens.accept('=') ? tokens.readId('a value') : 'true';
        if (key === 'label' || key === 'weight') attributes[key] = value;
        if (!tokens.accept(',')) tokens.accept(';');
      }
    return attributes;
  }
}

/** Reads Graphviz DOT, including edge chains and subgraphs as endpoints. */
export const readDot = (text: string, graph: GraphBuilder): void => new DotReader(text, graph).readGraph();
