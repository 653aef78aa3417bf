/// <reference types="node" />

/** All times are milliseconds. */
export interface Options {
  /** Default: RUMOR_URL, the host of RUMOR_NODE, or 127.0.0.1:7500. With 'none', caches and flags work without a cluster. */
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
  /** Rejects with its reason until the write is sent, and then with the code 'outcome_unknown' or a WaitError. */
  signal?: AbortSignal;
}

export interface ReadOptions<Binary extends boolean = false> {
  binary?: Binary;
  /** Rejects the call with its reason. */
  signal?: AbortSignal;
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
  /** Closes the consumer. During the start, the call rejects with its reason. */
  signal?: AbortSignal;
}

export interface WatchOptions<Binary extends boolean = false> {
  /** Writers can wait only for a watch with a name. */
  name?: string;
  /** Gets all new values before they are visible. If it throws, the old ones stay, and the wait fails. */
  onChange?: (values: ReadonlyMap<string, Content<Binary>>) => unknown;
  binary?: Binary;
  /** Closes the watch. During the start, the call rejects with its reason. */
  signal?: AbortSignal;
}

/** It reconnects, and keeps the process alive, until it is closed, taken over or removed. */
export interface Consumer {
  /** True only while no wait can have succeeded without this process. Do not trust a cache otherwise. */
  readonly connected: boolean;
  /** The reason why it is not connected, or why a watch has refused the newest values. */
  readonly error: RumorError | undefined;
  /** Waits up to `timeout` for a running callback and its acknowledgement. */
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

/** The current values, by their keys without the prefix. Reading makes no request. */
export interface Watch<Value = string> extends Consumer, ReadonlyMap<string, Value> {}

export interface CacheOptions {
  /** Default: 10,000. */
  maxEntries?: number;
  /** The time for which a value is kept. Default: 300,000. */
  ttl?: number;
  /** Keeps using the cache without a lease, so reads can be stale during an outage. Default: false. */
  serveStale?: boolean;
}

/** An integer equals its decimal text. */
export type CacheKey = string | number | bigint;

export interface PurgeOptions {
  /** The call ends after this time at the latest. Default: 10,000. */
  within?: number;
  /** Ends the wait with the code 'outcome_unknown'. The purge is still delivered. */
  signal?: AbortSignal;
}

export interface CacheStats {
  hits: number;
  misses: number;
  /** Reads that have called `load` because the process had no lease. */
  bypassed: number;
  /** Calls of `purge` and `clear` that have rejected. */
  unconfirmed: number;
  size: number;
}

/** Values in the memory of this process. It does not keep the process alive. */
export interface Cache<Value = unknown> {
  /** Returns the value from memory, or else from `load`, which must read the primary database. Do not change the value. */
  get<Key extends CacheKey, Loaded extends Value = Value>(
    key: Key,
    load: (key: Key) => Loaded | PromiseLike<Loaded>,
  ): Promise<Loaded>;
  /** Resolves when no process of the cluster can serve the old values. A purge that is not stored is repeated in the background. */
  purge(keys: CacheKey | Iterable<CacheKey>, options?: PurgeOptions): Promise<void>;
  /** Purges all keys. */
  clear(options?: PurgeOptions): Promise<void>;
  readonly stats: CacheStats;
  /** Whether the process has a lease. `get` checks this itself. */
  readonly connected: boolean;
  /** The reason why it is not connected. */
  readonly error: RumorError | undefined;
}

export type FlagValue = boolean | number | string;

/** A flag can have each value of the type of its default. */
export type FlagValues<Defaults> = {
  [Name in keyof Defaults]: Defaults[Name] extends boolean
    ? boolean
    : Defaults[Name] extends number
      ? number
      : Defaults[Name] extends string
        ? string
        : FlagValue;
};

export interface FlagsOptions<Defaults> {
  /** Writers wait for all processes with this name. */
  name: string;
  /** Declares 1 to 256 flags, by their keys without the prefix. The type of a default says how a value is parsed. */
  defaults: Defaults;
  /** Closes the flags. During the start, the call rejects with its reason. */
  signal?: AbortSignal;
}

/** A flag keeps its last value without a daemon, and while its new value is invalid. It does not keep the process alive. */
export interface Flags<Values> extends Consumer {
  /** Makes no request. Throws for a name without a default. */
  get<Name extends keyof Values & string>(name: Name): Values[Name];
  /** Changes flags for a test. It works only without a cluster. */
  override(values: Partial<Values>): Override;
}

export interface Override {
  restore(): void;
  [Symbol.dispose](): void;
}

/** The client of a daemon. It connects at its first use. */
export class Rumor {
  constructor(options?: Options);
  broadcast(topic: string, payload: Data, options?: WaitOptions): Promise<Result>;
  /** Stores all of up to 4,096 records, or none. The result has the id of the first. */
  broadcastMany(records: Iterable<readonly [topic: string, payload: Data]>, options?: WaitOptions): Promise<Result>;
  set(key: string, value: Data, options?: WaitOptions): Promise<Result>;
  delete(key: string, options?: WaitOptions): Promise<Result>;
  /** The result is undefined only if the daemon says that the key does not exist. */
  get<B extends boolean = false>(key: string, options?: ReadOptions<B>): Promise<Content<B> | undefined>;
  /** The values by their complete keys. */
  list<B extends boolean = false>(prefix?: string, options?: ReadOptions<B>): Promise<Map<string, Content<B>>>;
  /** Calls and awaits `callback` for each record, at least once. Resolves when the daemon counts this process. */
  consume<B extends boolean = false>(
    topics: string | readonly string[],
    callback: (payload: Content<B>, record: { id: string; topic: string }) => unknown,
    options: ConsumeOptions<B>,
  ): Promise<Consumer>;
  /** Resolves when it has the values. */
  watch<B extends boolean = false>(prefix: string, options?: WatchOptions<B>): Promise<Watch<Content<B>>>;
  /** Makes no request, and works without a daemon. The same name gives the same cache, and needs the same options. */
  cache<Value = unknown>(name: string, options?: CacheOptions): Cache<Value>;
  /** Resolves when it has the values, when its first attempt has failed, or after 5,000 ms. It then keeps trying. */
  flags<D extends { [Name in keyof D]: FlagValue }>(
    prefix: string,
    options: FlagsOptions<D>,
  ): Promise<Flags<FlagValues<D>>>;
  /** Also closes its consumers, watches and flags. It tries for a second to store queued purges; caches then bypass. */
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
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
