// A MongoDB replica set.
import { defineSystem } from 'faultline'
import { MongoClient, type ReadConcernLevel } from 'mongodb'

export default defineSystem({
  name: 'mongodb',
  install: 'micromamba install -c conda-forge mongodb, or see mongodb.com/docs/manual/installation',
  nodes: 3,
  ports: ['db'],
  settings: {
    majority: true, // the write concern: w: "majority", or else w: 1
    readConcern: 'linearizable', // of register reads: local, majority or linearizable
    secondaryReads: false, // whether clients also use secondaries
  },
  // With a direct connection, a secondary answers reads too.
  serves: ({ secondaryReads }) => (secondaryReads ? 'any' : 'leaders'),
  start: ({ listen: { db }, folder }) => [
    {
      command: [
        'mongod', '--replSet', 'rs', '--dbpath', folder, '--bind_ip', db.host, '--port', db.port, '--nounixsocket', '--quiet',
        '--wiredTigerCacheSizeGB', 0.25, '--oplogSize', 64, '--setParameter', 'diagnosticDataCollectionEnabled=false',
      ],
    },
  ],
  async connect({ listen, settings }) {
    // A client that retries would hide what happened to an operation.
    const options = { directConnection: true, retryWrites: false, retryReads: false, maxPoolSize: 1, serverSelectionTimeoutMS: 2000 }
    const client = await MongoClient.connect(`mongodb://${listen.db}`, options)
    const db = client.db('test', { writeConcern: { w: settings.majority ? 'majority' : 1 } })
    return {
      client,
      admin: client.db('admin'),
      elements: db.collection<{ key: string; value: number }>('elements'),
      registers: db.collection<{ _id: string; value: number }>('registers', { readConcern: { level: settings.readConcern as ReadConcernLevel } }),
    }
  },
  close: ({ client }) => client.close(),
  async form({ admin }, node) {
    const members = node.all.map((peer) => ({ _id: peer.index, host: `${node.addressOf(peer).db}` }))
    const settings = { electionTimeoutMillis: 2000, heartbeatIntervalMillis: 500 }
    await admin.command({ replSetInitiate: { _id: 'rs', members, settings } }).catch((error) => {
      if (error.codeName !== 'AlreadyInitialized') throw error
    })
  },
  async role({ admin }) {
    const { isWritablePrimary, secondary } = await admin.command({ hello: 1 })
    if (!isWritablePrimary && !secondary) return null
    return { leads: isWritablePrimary, epoch: Number((await admin.command({ replSetGetStatus: 1 })).term) }
  },
  // NotWritablePrimary also comes as a write concern error, after the write has been applied.
  hadNoEffect: (error) => error.code === 10107 && error.name === 'MongoServerError',
  set: {
    add: ({ elements }, key, value) => elements.insertOne({ key, value }),
    read: async ({ elements }, key) => (await elements.find({ key }).toArray()).map(({ value }) => value),
  },
  register: {
    read: async ({ registers }, _id) => (await registers.findOne({ _id }))?.value ?? null,
    write: ({ registers }, _id, value) => registers.updateOne({ _id }, { $set: { value } }, { upsert: true }),
  },
})
