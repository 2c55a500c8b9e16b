import { h } from 'vue'
import { clientColumn } from '../../src/core/diagram/client-places.ts'
import { clientIds } from '../../src/core/model/identity.ts'
import ClientList from '../../src/renderer/panels/topology/clients/ClientList.vue'
import { useClientRows } from '../../src/renderer/panels/topology/clients/use-client-rows.ts'
import { mounted } from './mounted.ts'

/** Mounts that many clients of the current run, in one column. */
export function mountedClients(count: number) {
  const places = clientColumn(clientIds(count), { left: 0, top: 0, width: 156, height: 316 }, 'right')
  return mounted({
    setup() {
      const rows = useClientRows()
      return () => h(ClientList, { places, rows: rows.value })
    },
  })
}
