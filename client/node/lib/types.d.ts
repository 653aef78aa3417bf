/// <reference types="node" />

/** All times are milliseconds. */
export interface Options {
  /** Default: RUMOR_URL, the host of RUMOR_NODE, or 127.0.0.1:7500. */
  url?: string;
  /** Default: RUMOR_TOKEN_FILE, or the token in the data directory of the daemon. */
  tokenFile?: string;
  /** Verifies the daemon by its host name, instead of with the token file. Default: RUMOR_TLS_CA. */
  caFile?: string;
  /** For a connection, an answer without a wait, and the start of a consumer or watch. Default: 10,000. */
  timeout?: number;
  /** Gets lost connections and the errors of callbacks. Default: console. */
  logger?: { warn(message: string): void };
}

export type Data = string | Uint8Array;

/** A string, or a Buffer with `binary: true`. */
export type Content<Binary extends boolean> = Binary extends true ? Buffer : string;

export interface WaitOptions {
  /** A write whose wait is not reached rejects with a WaitError. */
  wait?: 'majority' | 'all' | 'handled' | number;
  /** The call ends at most a second later. Default: 5,000, or 60,000 until a key is handled. */
  within?: number;
}

/** A successful write. Only `wait: 'handled'` counts hosts and processes, and has replies. */
export interface Result {
  id: string;
  hosts: number;
  processes: number;
  replies: { host: string; reply: string }[];
}

export interface ConsumeOptions<Binary extends boolean = false> {
  name: string;
  /** Stands for missed records, and for a failed callback of a temporary consumer. If it throws, it is called again. */
  onGap: () => unknown;
  /** The consumer belongs to its host, and outlasts this process. It repeats a failed callback. */
  durable?: boolean;
  binary?: Binary;
}

export interface WatchOptions<Binary extends boolean = false> {
  /** Writers can wait only for a watch with a name. */
  name?: string;
  /** Gets all new values before they are visible. If it throws, the old ones stay, and the wait fails. */
  onChange?: (values: ReadonlyMap<string, Content<Binary>>) => unknown;
  binary?: Binary;
}

/** It reconnects, and keeps the process alive, until it is closed, taken over or removed. */
export interface Consumer {
  /** True only while no wait can have succeeded without this process. Do not trust a cache otherwise. */
  readonly connected: boolean;
  /** The reason why it is not connected, or why a watch has refused the newest values. */
  readonly error: RumorError | undefined;
  /** Waits up to `timeout` for a running callback and its acknowledgement. */
  close(): Promise<void>;
}

/** The current values, by their keys without the prefix. Reading makes no request. */
export interface Watch<Value = string> extends Consumer, ReadonlyMap<string, Value> {}

/** The client of a daemon. It connects at its first use. */
export class Rumor {
  constructor(options?: Options);
  broadcast(topic: string, payload: Data, options?: WaitOptions): Promise<Result>;
  /** Stores all of up to 4,096 records, or none. The result has the id of the first. */
  broadcastMany(records: Iterable<readonly [topic: string, payload: Data]>, options?: WaitOptions): Promise<Result>;
  set(key: string, value: Data, options?: WaitOptions): Promise<Result>;
  delete(key: string, options?: WaitOptions): Promise<Result>;
  /** The result is undefined only if the daemon says that the key does not exist. */
  get<B extends boolean = false>(key: string, options?: { binary?: B }): Promise<Content<B> | undefined>;
  /** The values by their complete keys. */
  list<B extends boolean = false>(prefix?: string, options?: { binary?: B }): Promise<Map<string, Content<B>>>;
  /** Calls and awaits `callback` for each record, at least once. Resolves when the daemon counts this process. */
  consume<B extends boolean = false>(
    topics: string | readonly string[],
    callback: (payload: Content<B>, record: { id: string; topic: string }) => unknown,
    options: ConsumeOptions<B>,
  ): Promise<Consumer>;
  /** Resolves when it has the values. */
  watch<B extends boolean = false>(prefix: string, options?: WatchOptions<B>): Promise<Watch<Content<B>>>;
  /** Also closes its consumers and watches. */
  close(): Promise<void>;
}

export class RumorError extends Error {
  constructor(message: string, code: string, options?: { cause?: unknown });
  /** The code of the daemon, such as 'denied', 'unreachable' or 'outcome_unknown'. */
  readonly code: string;
}

/** The write `id` is stored, but `hosts` have not confirmed it. Do not repeat the write. */
export class WaitError extends RumorError {
  constructor(message: string, id: string, hosts?: string[]);
  readonly id: string;
  readonly hosts: string[];
}
