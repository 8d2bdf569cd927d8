import type { ChapterId } from '../examples/example.ts';

/** How people who do not know an example's technical terms describe it, by its id or that of its chapter. */
export const chapterWords: Readonly<Record<ChapterId, string>> = {
  teams: 'LLM AI GPT ChatGPT Claude chatbot language model',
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
    'adding more agents better worse worth hierarchy manager boss flat organize size diminishing returns',
  'sequential-task': 'pipeline chain steps mistakes pile up snowball forget passing work worse than one',
  'votes-level-off': 'asking same question several times repeat sampling accuracy stops improving',
  'finding-and-choosing': 'verify reviewer critic pick best answer generated code hallucination',
  'llm-relay': 'summarize paraphrase degrade drift distort information lost passed along',
  'debate-or-vote': 'argue discuss',
  turned: 'hacked compromised prompt injection spreads',
  architecture: 'research paper study evidence benchmark results',
  'my-task': 'estimate money bill budget project use case',
  'how-far':
    'database stops scaling bottleneck adding more servers machines threads cores slower mutex diminishing returns',
  'hot-service': 'microservices scale better than monolith split app hotspot busy popular',
  'larger-tasks': 'big huge job context window too long split up',
  'retry-storm': 'outage never recovers thundering herd timeout traffic website stays down',
  services: 'whole app site down',
  talk: 'everyone talking meetings chatter too many messages n squared team',
  gossip: 'spread news information update quickly',
  'small-world-gossip': 'six degrees of separation social network shape structure',
  'sir-epidemic': 'virus pandemic covid lockdown spread',
  raft: 'elect choose dies cluster etcd',
  pbft: 'blockchain traitor generals malicious',
  partition: 'cut off disconnected data centre',
  quorums: 'database outdated old data',
  crdts: 'offline sync collaborative editing conflict',
  swim: 'detect notice dead heartbeat health check',
  'larger-world': 'bigger harder maze takes longer',
  'shared-q-learning': 'share experience knowledge each other',
  'changing-picture': 'changing environment world moves non-stationary concept drift adapt keep up',
  fedavg: 'private phones devices without sharing data',
  specialists: 'expert roles skills',
  'training-stragglers': 'slowest GPU machine holds back waiting',
  commons: 'tragedy of the commons selfish greedy overuse shared resource',
  incentives: 'lazy free rider reward pay bonus',
  trust: 'liar lie cheat bad unreliable detect rogue',
  'more-failures': 'bigger cluster breaks more often uptime',
  'majority-vote': 'backup copies replicas same mistake',
  'erasure-coding': 'dropped corrupted noisy unreliable channel',
  'self-healing': 'repair recover rewire',
  herding: 'crowd opinion follow copy conformity stock traders bubble echo chamber',
  manufacturing: 'scheduling assembly line supply chain',
  recommenders: 'Netflix Spotify movies music taste personalization',
};
