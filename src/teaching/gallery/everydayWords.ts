import type { ChapterId } from '../../content/examples/example.ts';

/** How people who do not know an example's technical terms describe it, by its id or that of its chapter. */
export const chapterWords: Readonly<Record<ChapterId, string>> = {
  teams: 'LLM AI GPT ChatGPT Claude chatbot bot assistant language model',
  architecture: 'backend server system design',
  communication: 'node network protocol message distributed',
  learning: 'learn train robot reinforcement',
  heterogeneity: 'different mixed diverse unequal',
  robustness: 'fail break reliable resilient survive',
  industries: 'business company application real world',
};

export const entryWords: Readonly<Record<string, string>> = {
  'hidden-picture':
    'swarm collective intelligence emergence partial information pieces puzzle beginner demo where to start',
  'team-designs':
    'adding more agents better worse worth hierarchy manager boss flat organize size diminishing returns supervisor lead delegate assistant bot slower',
  'subagent-cost':
    'expensive cheaper bill price dollars spend money save tokens long conversation history spawn helpers',
  'sequential-task': 'pipeline chain steps mistakes pile up snowball forget passing work worse than one',
  'votes-level-off': 'ask same question several times repeat accuracy stops improving agree wrong common',
  'strong-model':
    'which model to use where big small expensive cheap smart role will my workflow work solve my task price success rate',
  'finding-and-choosing': 'verify reviewer critic pick best answer code hallucination check second attempt',
  'llm-relay': 'summarize paraphrase degrade drift distort information lost passed along',
  turned: 'hacked compromised prompt injection spreads hijacked malicious email web page infect',
  architecture: 'research paper study evidence benchmark results',
  'your-system':
    'my own agents, how many agents should I run, coding agents, parallel sessions, Claude Code sessions, subagents, test queue, CI queue, merge queue, merge conflicts, code review, reviewers, pull requests pile up, rate limit, API quota, tokens per minute limit, token limit, 429, where is my bottleneck, waiting, capacity planning, staffing, support desk, tickets, backlog, batch of documents, nightly batch, bill, cost per task, waves, async, straggler, slowest task, p95, keep up, calculator, estimate, recommend, advice',
  'design-a-team':
    'build my own team, make a multi-agent system, combine architecture protocol and learning, which design is best, mix and match',
  'how-far':
    'database stops scaling bottleneck adding more servers machines threads cores slower mutex diminishing returns double faster hardware throughput',
  'hot-service': 'monolith, microservices scale better split app hotspot busy popular duplicate spike',
  'retry-storm': 'outage never recovers thundering herd timeout traffic website stays down blip refresh site',
  services: 'whole app site down bug crash part break isolate',
  gossip: 'spread news information update quickly tell friends thousand everyone machines reach notify',
  'small-world-gossip': 'six degrees of separation social network shape structure connected links neighbours',
  raft: 'elect choose dies cluster etcd boss in charge main node primary computers decide take over failover',
  pbft: 'blockchain traitor generals malicious liar cheat node',
  partition: 'cut off disconnected data centre cable lost connection region',
  swim: 'detect notice dead heartbeat health check alive down node machine',
  'larger-world': 'bigger harder maze takes longer forever training room map states practice',
  'shared-notebook': 'LLM AI remember memory notes skills lessons wiki knowledge base rot',
  'shared-q-learning': 'share experience knowledge each other pool teach compare notes practice',
  'changing-picture': 'changing environment world moves non-stationary concept drift adapt keep up outdated',
  specialists: 'expert roles skills own job jack of all trades assign tickets strengths bot',
  'training-stragglers': 'slowest GPU machine holds back waiting laggard drag old computer',
  incentives: 'lazy free rider reward pay bonus slack effort credit shared group same score contribution',
  trust: 'liar lie cheat bad unreliable detect rogue fake making things up catch spot bot sabotage',
  'erasure-coding': 'dropped corrupted noisy unreliable channel flaky wifi connection send arrive',
  'self-healing': 'repair recover rewire fix itself knock out connected nodes routers die',
  herding: 'crowd opinion follow copy conformity stock traders bubble echo chamber agree wrong',
  manufacturing: 'scheduling assembly line supply chain shop floor orders',
  recommenders: 'Netflix Spotify movies music taste personalization suggest video watch users',
};
