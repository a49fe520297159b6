// A web server that keeps named counters in memory. It contains no replication code.
package main

import (
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"sync"
	"syscall"
)

func main() {
	// The listener is open already, as descriptor 3. Go's poller wants it not to block.
	if err := syscall.SetNonblock(3, true); err != nil {
		log.Fatal(err)
	}
	listener, err := net.FileListener(os.NewFile(3, "listener"))
	if err != nil {
		log.Fatal(err)
	}

	var lock sync.Mutex
	counters := map[string]int{}
	add := func(amount int) http.HandlerFunc {
		return func(reply http.ResponseWriter, request *http.Request) {
			name := request.PathValue("name")
			lock.Lock()
			counters[name] += amount
			value := counters[name]
			lock.Unlock()
			fmt.Fprintln(reply, value)
		}
	}
	http.Handle("/next/{name}", add(1))
	http.Handle("/value/{name}", add(0))

	log.Println("serving")
	log.Fatal(http.Serve(listener, nil))
}
